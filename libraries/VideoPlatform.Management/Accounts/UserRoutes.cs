using Lifecycle.Store.Accounts;
using Lifecycle.Store.Limiting;
using VideoPlatform.Management.Requests;

namespace VideoPlatform.Management.Accounts;

/// <summary>An account, as its owner and admins see it.</summary>
/// <param name="DailyQuota">The account's own daily quota; absent if the default applies.</param>
/// <param name="Quota">Videos allowed per day; 0 means no quota. Lists omit all fields about the current quota.</param>
/// <param name="UsedQuota">Videos used today.</param>
/// <param name="QuotaResetsAt">When the next quota day begins.</param>
public sealed record UserBody(
    Guid Id,
    string Email,
    string Role,
    string Tier,
    int? DailyQuota,
    DateTimeOffset CreatedAt,
    int? Quota,
    long? UsedQuota,
    DateTimeOffset? QuotaResetsAt
)
{
    public static UserBody Of(User user, QuotaUse? use = null) =>
        new(
            user.Id,
            user.Email,
            UserRoutes.NameOf(user.Role),
            user.Tier,
            user.DailyQuota,
            user.CreatedAt,
            use?.Limit,
            use?.Used,
            use?.ResetsAt
        );
}

/// <param name="Next">Send as <c>after</c> to get the next page. Absent on the last page.</param>
public sealed record UsersBody(IReadOnlyList<UserBody> Users, string? Next);

/// <summary>Absent fields stay unchanged.</summary>
/// <param name="DailyQuota">Videos per day, or null for the default quota. Unlike in the other fields, null differs from absent.</param>
[StrictBody]
public sealed record UserChangeRequest(
    [property: Field(FieldSyntax.Keyword)] string? Role,
    [property: Field(FieldSyntax.Trimmed)] string? Tier,
    JsonElement DailyQuota
);

/// <summary>Routes of <c>/api/v1/users</c>, for admins.</summary>
internal static class UserRoutes
{
    internal const string UserExample = $$"""
        {"id":"{{Example.User}}","email":"user@example.com","role":"user","tier":"default","created_at":"2025-01-17T09:50:00Z",
         "quota":100,"used_quota":15,"quota_resets_at":"2025-01-18T00:00:00Z"}
        """;

    public static void MapUsers(this IEndpointRouteBuilder routes)
    {
        var users = routes.MapGroup("/api/v1/users").RequireAuthorization(AccountAuthentication.AdminOnly);
        users
            .MapGet("/", ListAsync)
            .Describe("listUsers", "List all accounts")
            .Reads(Parameters.Paging)
            .Returns<UsersBody>(200, "A page of accounts.")
            .WithExample(
                $$"""
                {"users":[{"id":"{{Example.User}}","email":"user@example.com","role":"user","tier":"default",
                  "daily_quota":500,"created_at":"2025-01-17T09:50:00Z"}],{{Example.Next}}}
                """
            );
        users
            .MapGet("/{userId}", GetAsync)
            .Describe("getUser", "Get an account and its quota")
            .Returns<UserBody>(200, "The account.", UserExample);
        users
            .MapPatch("/{userId}", ChangeAsync)
            .Describe("changeUser", "Change an account's role, tier or quota")
            .Note("Absent fields stay unchanged.")
            .Note("`daily_quota` is a number of videos per day: 0 means no quota, null the default quota.")
            .Takes<UserChangeRequest>("""{"role":"user","tier":"default","daily_quota":500}""")
            .Returns<UserBody>(200, "The updated account.", UserExample);
    }

    internal static string NameOf(Role role) => role == Role.Admin ? "admin" : "user";

    private static async Task<IResult> ListAsync(UserStore users, string? after, int? limit, CancellationToken ct)
    {
        if (Page.Read(after, limit, out var page) is { } refusal)
        {
            return refusal;
        }

        var (shown, next) = page.Cut(await users.ListAsync(page.Below, page.Asked, ct), user => user.Id);
        return PlainJson.Answer(new UsersBody([.. shown.Select(user => UserBody.Of(user))], next), AccountJson.Default.UsersBody);
    }

    private static async Task<IResult> GetAsync(string userId, UserStore users, Quotas quotas, CancellationToken ct) =>
        Guid.TryParseExact(userId, "D", out var id) ? await ShowAsync(id, users, quotas, ct) : Problems.UnknownUser.ToResult();

    private static async Task<IResult> ChangeAsync(
        string userId,
        Caller caller,
        UserChangeRequest request,
        UserStore users,
        Quotas quotas,
        RateLimits limits,
        CancellationToken ct
    )
    {
        if (!Guid.TryParseExact(userId, "D", out var id))
        {
            return Problems.UnknownUser.ToResult();
        }

        if (request.Role is not (null or "user" or "admin"))
        {
            return Problems.InvalidField.ToResult("role must be user or admin.");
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

        Role? role =
            request.Role is null ? null
            : request.Role == "admin" ? Role.Admin
            : Role.User;
        UserChange change = new(role, tier, request.DailyQuota.ValueKind != JsonValueKind.Undefined, quota);
        return await users.ChangeAsync(caller.UserId, id, change, ct) switch
        {
            UserChangeOutcome.Changed => await ShowAsync(id, users, quotas, ct),
            UserChangeOutcome.NotAllowed => Problems.Forbidden.ToResult("Admins cannot remove their own admin role. Ask another admin."),
            _ => Problems.UnknownUser.ToResult(),
        };
    }

    internal static async Task<IResult> ShowAsync(Guid id, UserStore users, Quotas quotas, CancellationToken ct) =>
        await users.FindAsync(id, ct) is { } user
            ? PlainJson.Answer(UserBody.Of(user, await quotas.UseAsync(id, ct)), AccountJson.Default.UserBody)
            : Problems.UnknownUser.ToResult();
}
