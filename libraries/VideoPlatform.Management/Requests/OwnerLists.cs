using Lifecycle.Store.Moderation;

namespace VideoPlatform.Management.Requests;

/// <summary>For lists that show an account its own things, and an admin those of one account or of all.</summary>
internal static class OwnerLists
{
    /// <param name="owner">The query's parameter: an id or an email address.</param>
    /// <returns>The account whose things are listed, or <see langword="null"/> for all.</returns>
    public static async Task<Guid?> OwnerAsync(
        this AccountNames names,
        Caller caller,
        string? owner,
        HttpResponse response,
        CancellationToken ct
    )
    {
        if (owner is not null && caller.OnlyOwner is not null)
        {
            response.ReportIgnored(nameof(owner));
        }

        return caller.OnlyOwner ?? await names.ResolveAsync(owner, ct);
    }
}
