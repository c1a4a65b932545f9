using Lifecycle.Store.Sharing;

namespace VideoPlatform.Management.Sharing;

/// <summary>The grants that a request reads and changes.</summary>
internal sealed record Granting(Caller Caller, HttpRequest Request, GrantStore Grants, GrantList List)
{
    public Task<List<GrantEntry>> EntriesAsync(GrantTarget target, CancellationToken ct) => List.ListAsync(target, ct);

    public Task<(GrantOutcome, GrantEntry?)> ToIdAsync(GrantTarget target, Guid id, GrantRole role, CancellationToken ct) =>
        Grants.PutAsync(target, id, role, null, ct);

    public async Task<(GrantOutcome, GrantEntry?)> ToAddressAsync(GrantTarget target, string email, GrantRole role, CancellationToken ct) =>
        await List.FindAccountAsync(target, email, ct) is { } id
            ? await Grants.PutAsync(target, id, role, email, ct)
            : (GrantOutcome.UnknownGrantee, null);

    public Task<bool> RemoveAsync(GrantTarget target, Guid id, CancellationToken ct) => Grants.RevokeAsync(target, id, ct);
}
