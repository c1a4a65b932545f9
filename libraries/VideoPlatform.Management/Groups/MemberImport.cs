using Lifecycle.Contracts.Addresses;
using Lifecycle.Store.Groups;
using Lifecycle.Store.Limiting;
using VideoPlatform.Management.Offers;

namespace VideoPlatform.Management.Groups;

/// <summary>Adds a list of addresses to a group.</summary>
internal sealed class MemberImport(MemberStore members, OfferLinks links, RateBuckets buckets, RateLimitMetrics metrics)
{
    private const int AddressesPerToken = 20;
    private const int TokensPerDay = 250;

    /// <summary>A manager sees that a verified address has become a member, so the number of guesses is limited.</summary>
    private static readonly RateLimit _perManager = new("members", (double)TokensPerDay / TimeSpan.SecondsPerDay, TokensPerDay);

    public async Task<IResult> AddAsync(GroupEditor editor, HttpRequest request, string? sentRole, string? column, CancellationToken ct)
    {
        if (request.HasJsonContentType() || request.ContentType?.StartsWith("multipart/", StringComparison.OrdinalIgnoreCase) == true)
        {
            return Problems.UnsupportedMediaType.ToResult("Send the addresses or the file as the body, as text/plain or text/csv.");
        }

        if (GroupAccess.RoleOf(sentRole?.Trim().ToLowerInvariant()) is not { } role)
        {
            return GroupAccess.NoRole;
        }

        using MemoryStream file = new();
        await request.Body.CopyToAsync(file, ct); // the server limits bodies to 1 MB
        IReadOnlyList<ListedAddress> listed;
        try
        {
            listed = AddressList.Read(file.ToArray(), column);
        }
        catch (FormatException exception)
        {
            return Problems.InvalidField.ToResult(exception.Message);
        }

        string[] emails = [.. listed.Where(each => each.Skipped is null).Select(each => each.Text)];
        if (!editor.IsAdmin && await RefuseTooManyAsync($"members {editor.UserId}", emails.Length, ct) is { } limited)
        {
            return limited;
        }

        var (outcome, added) = await members.AddAsync(editor, emails, role, ct);
        return GroupAccess.RefusalOf(outcome)
            ?? PlainJson.Answer(new MemberLinesBody([.. listed.Select(each => BodyOf(each, added))]), GroupJson.Default.MemberLinesBody);
    }

    private MemberLineBody BodyOf(ListedAddress listed, Dictionary<string, AddedAddress> added) =>
        listed.Skipped is { } reason ? new(listed.Line, listed.Text, reason, null)
        : added[listed.Text].Offer is { } offer ? new(listed.Line, listed.Text, "offered", links.BodyOf(offer).Url)
        : new(listed.Line, listed.Text, added[listed.Text].WasMember ? "already_member" : "added", null);

    private async Task<ProblemResult?> RefuseTooManyAsync(string key, int addresses, CancellationToken ct)
    {
        // The whole list is one token of a coarser limit on the same bucket, so a refused list costs nothing.
        var tokens = Math.Max(1, (addresses + AddressesPerToken - 1) / AddressesPerToken);
        var decision = await buckets.TakeAsync(key, new(_perManager.Policy, _perManager.PerSecond / tokens, TokensPerDay / tokens), ct);
        if (decision.Admitted)
        {
            return null;
        }

        metrics.Refused(_perManager.Policy);
        return Problems.TooManyRequests.ToResult(
            "You have added too many addresses today. Try again later, or ask an admin.",
            decision.RetryAfterSeconds
        );
    }
}
