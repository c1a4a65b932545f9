using Lifecycle.Store.Moderation;
using VideoPlatform.Management.Requests;

namespace VideoPlatform.Management.Usage;

/// <param name="Bytes">Of the selected account, or of the whole platform. `deleted` is a part of `total`.</param>
/// <param name="DefaultQuota">Bytes, for accounts without their own quota; 0: no quota.</param>
/// <param name="Measuring">Whether the figures are still incomplete, as after an upgrade.</param>
/// <param name="Accounts">The largest first.</param>
/// <param name="Next">The value of `after` for the next page; absent on the last page.</param>
public sealed record UsageBody(UsedBytes Bytes, long DefaultQuota, bool Measuring, IReadOnlyList<AccountUsage> Accounts, string? Next);

/// <param name="Bytes">0: no quota. Null gives an account the default.</param>
[StrictBody]
public sealed record StorageQuotaRequest(long? Bytes);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(UsageBody))]
[JsonSerializable(typeof(StorageQuotaRequest))]
internal sealed partial class UsageJson : JsonSerializerContext;

/// <summary>Shows what fills the bucket, and sets storage quotas.</summary>
internal static class UsageRoutes
{
    private const string BytesExample =
        """{"source":5000,"renditions":3000,"outputs":1000,"live":0,"total":9000,"deleted":500,"exempt":0}""";

    private const string QuotaExample = """{"bytes":50000000000}""";

    public static IServiceCollection AddUsage(this IServiceCollection services) =>
        services
            .AddSingleton<UsageStore>()
            .AddSingleton<UsageMeter>()
            .AddBodies(UsageJson.Default)
            .AddPeriodicService<UsageMeter>("usage", TimeSpan.FromSeconds(5), (meter, ct) => meter.PassAsync(ct), meter => meter.IsBehind);

    public static void MapUsage(this IEndpointRouteBuilder routes)
    {
        routes = routes.Tagged("Usage", "Stored bytes and storage quotas. docs/administering/usage.md describes them.");
        routes
            .MapGet("/api/v1/usage", GetAsync)
            .RequireAuthorization()
            .Describe("getUsage", "The account's stored bytes; an admin gets those of all accounts")
            .Query("owner", "For admins: only the account with this id or email address.")
            .Reads(Parameters.Paging)
            .Returns<UsageBody>(200, "The total, and a page of accounts.")
            .WithExample(
                $$"""
                {"bytes":{{BytesExample}},"default_quota":0,"measuring":false,
                "accounts":[{"id":"{{Example.User}}","email":"user@example.com","bytes":{{BytesExample}},"quota":0,"has_own_quota":false}]}
                """
            );
        var admins = routes.MapGroup("/api/v1").RequireAuthorization(AccountAuthentication.AdminOnly);
        admins
            .MapPut("/usage/default-quota", (StorageQuotaRequest request, UsageStore usage, CancellationToken ct) =>
                SetAsync(null, request, usage, ct)
            )
            .Describe("setDefaultStorageQuota", "Set the storage quota of accounts without their own")
            .Takes<StorageQuotaRequest>(QuotaExample)
            .Returns(204, "Set. What is already stored stays.");
        admins
            .MapPut("/users/{userId}/storage-quota", SetOwnAsync)
            .Describe("setStorageQuota", "Set an account's storage quota")
            .Takes<StorageQuotaRequest>(QuotaExample)
            .Returns(204, "Set. What is already stored stays.");
    }

    private static async Task<IResult> GetAsync(
        HttpResponse response,
        Caller caller,
        UsageStore usage,
        AccountNames names,
        string? owner,
        string? after,
        int? limit,
        CancellationToken ct
    )
    {
        if (Page.Read(after, limit, out var page) is { } refusal)
        {
            return refusal;
        }

        var ownerId = await names.OwnerAsync(caller, owner, response, ct);
        var (total, defaultQuota) = await usage.TotalAsync(ownerId, ct);
        var (shown, next) = page.Cut(await usage.ListAsync(ownerId, page.Below, page.Asked, ct), account => account.Id);
        return PlainJson.Answer(
            new UsageBody(total, defaultQuota, await usage.IsMeasuringAsync(ct), shown, next),
            UsageJson.Default.UsageBody
        );
    }

    private static async Task<IResult> SetOwnAsync(string userId, StorageQuotaRequest request, UsageStore usage, CancellationToken ct) =>
        Guid.TryParseExact(userId, "D", out var id) ? await SetAsync(id, request, usage, ct) : Problems.UnknownUser.ToResult();

    private static async Task<IResult> SetAsync(Guid? ownerId, StorageQuotaRequest request, UsageStore usage, CancellationToken ct) =>
        request.Bytes < 0 ? Problems.InvalidField.ToResult("bytes must not be negative; 0 switches the quota off.")
        : await usage.SetQuotaAsync(ownerId, request.Bytes, ct) ? TypedResults.NoContent()
        : Problems.UnknownUser.ToResult();
}
