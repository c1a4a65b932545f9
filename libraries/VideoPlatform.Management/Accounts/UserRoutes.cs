using Lifecycle.Store.Limiting;
using VideoPlatform.Management.Accounts.SecondFactors;
using VideoPlatform.Management.Requests;

namespace VideoPlatform.Management.Accounts;

/// <summary>An account, as its owner and admins see it.</summary>
/// <param name="DailyQuota">The account's own daily quota; absent if the default applies.</param>
/// <param name="Quota">Videos allowed per day; 0 means no quota. Lists omit all fields about the current quota.</param>
/// <param name="UsedQuota">Videos used today.</param>
/// <param name="QuotaResetsAt">When the next quota day begins.</param>
/// <param name="Disabled">Whether the account is suspended.</param>
/// <param name="HasPassword">Lists omit it.</param>
/// <param name="HasSso">Whether an identity of the provider signs in to the account. Lists omit it.</param>
/// <param name="HasLeft">True if it only holds the content that a person has left to the admins. Otherwise absent.</param>
/// <param name="HasTotp">True if it has a second factor. Otherwise absent.</param>
public sealed record UserBody(
    Guid Id,
    string Email,
    string Role,
    string Tier,
    int? DailyQuota,
    DateTimeOffset CreatedAt,
    int? Quota,
    long? UsedQuota,
    DateTimeOffset? QuotaResetsAt,
    bool Disabled,
    bool? HasPassword,
    bool? HasSso,
    bool? HasLeft,
    bool? HasTotp
)
{
    public static UserBody Of(User user, bool hasTotp, QuotaUse? use = null, SignInMethods? methods = null) =>
        new(
            user.Id,
            user.Email,
            user.Role.Name(),
            user.Tier,
            user.DailyQuota,
            user.CreatedAt,
            use?.Limit,
            use?.Used,
            use?.ResetsAt,
            user.IsSuspended,
            methods?.HasPassword,
            methods?.HasIdentity,
            user.HasLeft ? true : null,
            hasTotp ? true : null
        );
}

/// <param name="Next">Send as <c>after</c> to get the next page. Absent on the last page.</param>
public sealed record UsersBody(IReadOnlyList<UserBody> Users, string? Next);

/// <summary>Absent fields stay unchanged.</summary>
/// <param name="DailyQuota">Videos per day, or null for the default quota. Unlike in the other fields, null differs from absent.</param>
/// <param name="Disabled">True suspends the account, false reinstates it.</param>
[StrictBody]
public sealed record UserChangeRequest(
    [property: Field(FieldSyntax.Keyword)] string? Role,
    [property: Field(FieldSyntax.Trimmed)] string? Tier,
    JsonElement DailyQuota,
    bool? Disabled
);

public sealed record ResetLinkBody(string Url, DateTimeOffset ExpiresAt);

/// <summary>Routes of <c>/api/v1/users</c>, for admins.</summary>
internal static class UserRoutes
{
    internal const string UserExample = $$"""
        {"id":"{{Example.User}}","email":"user@example.com","role":"user","tier":"default","created_at":"2025-01-17T09:50:00Z",
         "disabled":false,"has_password":true,"has_sso":false,"quota":100,"used_quota":15,"quota_resets_at":"2025-01-18T00:00:00Z"}
        """;

    internal static readonly ProblemResult NoRole = Problems.InvalidField.ToResult("role must be viewer, user or admin.");

    private static readonly TimeSpan _resetLinkLife = TimeSpan.FromDays(1);

    public static void MapUsers(this IEndpointRouteBuilder routes)
    {
        var users = routes.MapGroup("/api/v1/users").RequireAuthorization(AccountAuthentication.AdminOnly);
        users
            .MapGet("/", ListAsync)
            .Describe("listUsers", "List all accounts")
            .Reads(Parameters.Paging)
            .Query<string>("q", "A part of the email address, or the whole id that a learning platform has for the person.")
            .Query<bool>("duplicates", "`true` lists only accounts whose address another account has in another spelling.")
            .Returns<UsersBody>(200, "A page of accounts.")
            .WithExample(
                $$"""
                {"users":[{"id":"{{Example.User}}","email":"user@example.com","role":"user","tier":"default",
                  "disabled":false,"daily_quota":500,"created_at":"2025-01-17T09:50:00Z"}],{{Example.Next}}}
                """
            );
        users
            .MapGet("/{userId}", GetAsync)
            .Describe("getUser", "Get an account and its quota")
            .Returns<UserBody>(200, "The account.", UserExample);
        users
            .MapPatch("/{userId}", ChangeAsync)
            .Describe("changeUser", "Change an account's role, tier or quota, or suspend it")
            .Note("Suspension ends the account's logins, keys, upload tokens, uploads and streams. Its videos stay.")
            .Note("Absent fields stay unchanged.")
            .Note("`daily_quota` is a number of videos per day: 0 means no quota, null the default quota.")
            .Takes<UserChangeRequest>("""{"role":"user","tier":"default","daily_quota":500}""")
            .Returns<UserBody>(200, "The updated account.", UserExample);
        users
            .MapDelete("/{userId}", DeleteAsync)
            .Describe("deleteUser", "Delete an account and everything it owns")
            .Query<bool>("keep_content", "`true` keeps its videos, playlists and channels playing, until an admin transfers them.")
            .Returns(204, "The account can no longer sign in. Its videos, uploads and streams are deleted in the background.");
        users
            .MapPost("/{userId}/reset-link", CreateResetLinkAsync)
            .Describe("createResetLink", "Create a link that resets an account's password")
            .Returns<ResetLinkBody>(201, "The link, valid for a day. Earlier reset links of the account no longer work.")
            .WithExample($$"""{"url":"https://example.com/web/reset#{{LinkRoutes.TokenExample}}","expires_at":"2025-01-18T09:50:00Z"}""")
            .Fails(Problems.AccountSuspended, Problems.MethodDisabled);
        users.MapTotpReset();
    }

    private static async Task<IResult> ListAsync(
        UserStore users,
        SecondFactorStore factors,
        string? q,
        bool? duplicates,
        string? after,
        int? limit,
        CancellationToken ct
    )
    {
        if (Page.Read(after, limit, out var page) is { } refusal)
        {
            return refusal;
        }

        if (q?.IsText() == false)
        {
            return Problems.InvalidField.ToResult("q must not contain control characters.");
        }

        var (shown, next) = page.Cut(await users.ListAsync(q?.Trim() ?? "", duplicates == true, page.Below, page.Asked, ct), user =>
            user.Id
        );
        var guarded = await factors.WhichHaveAsync([.. shown.Select(user => user.Id)], ct);
        UsersBody body = new([.. shown.Select(user => UserBody.Of(user, guarded.Contains(user.Id)))], next);
        return PlainJson.Answer(body, AccountJson.Default.UsersBody);
    }

    private static async Task<IResult> GetAsync(string userId, UserStore users, Quotas quotas, CancellationToken ct) =>
        Guid.TryParseExact(userId, "D", out var id) ? await ShowAsync(id, users, quotas, ct) : Problems.UnknownUser.ToResult();

    private static async Task<IResult> ChangeAsync(
        string userId,
        Caller caller,
        UserChangeRequest request,
        UserStore users,
        UserRights rights,
        Quotas quotas,
        RateLimits limits,
        BarredStreams streams,
        CancellationToken ct
    )
    {
        if (!Guid.TryParseExact(userId, "D", out var id))
        {
            return Problems.UnknownUser.ToResult();
        }

        var role = RoleNames.Parse(request.Role);
        if (request.Role is not null && role is null)
        {
            return NoRole;
        }

        var tier = limits.Tiers.FirstOrDefault(known => known.Equals(request.Tier, StringComparison.OrdinalIgnoreCase));
        if (request.Tier is not null && tier is null)
        {
            return Problems.InvalidField.ToResult($"tier must be one of {string.Join(", ", limits.Tiers.Order(StringComparer.Ordinal))}.");
        }

        int? quota = null;
        if (request.DailyQuota.ValueKind is not (JsonValueKind.Undefined or JsonValueKind.Null))
        {
            if (request.DailyQuota.ValueKind != JsonValueKind.Number || !request.DailyQuota.TryGetInt32(out var videos) || videos < 0)
            {
                return Problems.InvalidField.ToResult(
                    "daily_quota must be a number of videos per day: 0 for no quota, null for the default quota."
                );
            }

            quota = videos;
        }

        UserChange change = new(role, tier, request.DailyQuota.ValueKind != JsonValueKind.Undefined, quota, request.Disabled);
        var outcome = await rights.ChangeAsync(caller.UserId, id, change, ct);
        await streams.PassAsync(ct);
        return RefusalOf(outcome) ?? await ShowAsync(id, users, quotas, ct);
    }

    private static async Task<IResult> DeleteAsync(
        string userId,
        [Microsoft.AspNetCore.Mvc.FromQuery(Name = "keep_content")] bool? keepContent,
        Caller caller,
        UserRights rights,
        BarredStreams streams,
        CancellationToken ct
    )
    {
        var outcome = Guid.TryParseExact(userId, "D", out var id)
            ? await rights.DeleteAsync(caller.UserId, id, ct, keepContent == true)
            : UserChangeOutcome.Missing;
        await streams.PassAsync(ct);
        return RefusalOf(outcome) ?? Results.NoContent();
    }

    private static async Task<IResult> CreateResetLinkAsync(
        string userId,
        Caller caller,
        UserStore users,
        LinkStore links,
        IOptions<AccountOptions> options,
        CancellationToken ct
    ) =>
        !options.Value.PasswordLogin ? LoginIssuer.PasswordsAreOff
        : !Guid.TryParseExact(userId, "D", out var id) || await users.FindAsync(id, ct) is null ? Problems.UnknownUser.ToResult()
        : await links.CreateResetAsync(caller.UserId, id, _resetLinkLife, ct) is { } issued
            ? PlainJson.Answer(
                new ResetLinkBody(issued.UrlAt(options.Value.PublicUrl), issued.Link.ExpiresAt),
                AccountJson.Default.ResetLinkBody,
                statusCode: Status201Created
            )
        : Problems.AccountSuspended.ToResult("The account is suspended. Reinstate it first.");

    private static ProblemResult? RefusalOf(UserChangeOutcome outcome) =>
        outcome switch
        {
            UserChangeOutcome.Changed => null,
            UserChangeOutcome.NotAllowed => Problems.Forbidden.ToResult(
                "Admins cannot demote, suspend or delete themselves. Ask another admin."
            ),
            UserChangeOutcome.HasLeft => Problems.Forbidden.ToResult("This account only holds content. Transfer that, or delete it."),
            _ => Problems.UnknownUser.ToResult(),
        };

    internal static async Task<IResult> ShowAsync(Guid id, UserStore users, Quotas quotas, CancellationToken ct) =>
        await users.FindAsync(id, ct) is { } user && await users.FindMethodsAsync(id, ct) is { } methods
            ? PlainJson.Answer(UserBody.Of(user, methods.HasTotp, await quotas.UseAsync(id, ct), methods), AccountJson.Default.UserBody)
            : Problems.UnknownUser.ToResult();
}
