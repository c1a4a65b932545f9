using Lifecycle.Contracts.Addresses;
using Lifecycle.Store.Limiting;

namespace VideoPlatform.Management.Sharing;

/// <summary>Changes who has a role for a video, playlist or channel.</summary>
internal static class GrantHandlers
{
    private const int MaxNameChars = 254;
    private const string RoleRule = "role must be viewer or editor.";
    private const string NameRule = "Enter one email address, or the whole name of a group.";

    /// <summary>A response shows whether an address or a name is known here, so an account can try only a few classes' worth.</summary>
    private static readonly RateLimit _lookups = new("sharing", 20.0 / 3600, 100);

    public static async Task<IResult> ShareAsync(
        ManagedContent content,
        NamedGrantRequest body,
        [AsParameters] Granting granting,
        RateBuckets buckets,
        RateLimitMetrics metrics,
        CancellationToken ct
    )
    {
        if (RoleOf(body.Role ?? "viewer") is not { } role)
        {
            return Problems.InvalidField.ToResult(RoleRule);
        }

        if (body.To is not { Length: > 0 and <= MaxNameChars } to || !to.IsText() || (to.Contains('@') && !EmailAddress.IsWellFormed(to)))
        {
            return Problems.InvalidField.ToResult(NameRule);
        }

        var bucket = $"sharing {ClientKey.Of(granting.Caller)}";
        if (!granting.Caller.IsAdmin && await buckets.TakeAsync(bucket, _lookups, ct) is { Admitted: false } refused)
        {
            metrics.Refused(_lookups.Policy);
            return Problems.TooManyRequests.ToResult(
                "You have entered many addresses. Try again in a few minutes.",
                refused.RetryAfterSeconds
            );
        }

        if (EmailAddress.IsWellFormed(to))
        {
            return EmailAddress.IsValid(to) || await granting.List.FindAccountAsync(content.Target, to, ct) is not null
                ? Respond(await granting.ToAddressAsync(content.Target, to, role, ct))
                : Problems.InvalidField.ToResult(NameRule);
        }

        if (await granting.List.FindGroupAsync(to, ct) is not { } groupId)
        {
            return Problems.UnknownGrantee.ToResult("No group has this name. Enter its whole name, or an email address.");
        }

        await buckets.ReturnAsync(bucket, _lookups, ct);
        return Respond(await granting.ToIdAsync(content.Target, groupId, role, ct));
    }

    public static async Task<IResult> PutAsync(
        ManagedContent content,
        string userOrGroupId,
        GrantRequest body,
        [AsParameters] Granting granting,
        CancellationToken ct
    ) =>
        RoleOf(body.Role) is not { } role ? Problems.InvalidField.ToResult(RoleRule)
        : Guid.TryParseExact(userOrGroupId, "D", out var id) ? Respond(await granting.ToIdAsync(content.Target, id, role, ct))
        : Problems.UnknownGrantee.ToResult();

    public static async Task<IResult> DeleteAsync(
        ManagedContent content,
        string userOrGroupId,
        [AsParameters] Granting granting,
        CancellationToken ct
    ) =>
        Guid.TryParseExact(userOrGroupId, "D", out var id) && await granting.RemoveAsync(content.Target, id, ct)
            ? Results.NoContent()
            : Problems.UnknownGrantee.ToResult();

    private static GrantRole? RoleOf(string? name) =>
        Enum.GetValues<GrantRole>().Cast<GrantRole?>().FirstOrDefault(role => role?.Name() == name);

    private static IResult Respond((GrantOutcome Outcome, GrantEntry? Entry) result) =>
        result.Outcome switch
        {
            GrantOutcome.Saved => PlainJson.Answer(result.Entry!, GrantJson.Default.GrantEntry),
            GrantOutcome.UnknownGrantee => Problems.UnknownGrantee.ToResult(),
            GrantOutcome.IsOwner => Problems.InvalidField.ToResult("That is the owner, who already has access."),
            GrantOutcome.TooMany => Problems.TooManyGrants.ToResult(),
            _ => Problems.Forbidden.ToResult(),
        };
}
