using Lifecycle.Store.Moderation;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Audit;

/// <param name="Entries">Without an actor, the request had no account. Without an address too, the platform itself acted.</param>
/// <param name="Next">The value of `after` for the next page; absent on the last page.</param>
public sealed record AuditBody(IReadOnlyList<AuditEntry> Entries, string? Next);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(AuditBody))]
internal sealed partial class AuditJson : JsonSerializerContext;

/// <summary><c>GET /api/v1/audit</c>.</summary>
internal static class AuditRoutes
{
    public static IServiceCollection AddAudit(this IServiceCollection services)
    {
        services.AddValidatedOptions<AuditOptions>(AuditOptions.Section);
        return services
            .AddSingleton<AuditLog>()
            .AddSingleton<AuditNames>()
            .AddPeriodicService<AuditLog>("audit retention", TimeSpan.FromMinutes(10), (log, ct) => log.DeleteExpiredAsync(ct));
    }

    public static void MapAudit(this IEndpointRouteBuilder routes) =>
        routes
            .Tagged("Audit log", "Who changed what, when and from where. docs/administering/audit.md lists the actions.")
            .MapGet("/api/v1/audit", ListAsync)
            .RequireAuthorization(AccountAuthentication.AdminOnly)
            .Describe("listAuditEntries", "List the audit log, newest first")
            .Query("actor", "An account's id or current email address.")
            .Query("action", "An action, such as `video.delete`, or a kind of resource, such as `video`.")
            .Query("resource", "The id of a video, stream, job, account or other resource.")
            .Query<DateTimeOffset>("since", "Only entries from this time on.")
            .Query<DateTimeOffset>("until", "Only entries before this time.")
            .Query("after", "The `next` of the previous page.")
            .Reads(Parameters.Limit)
            .Returns<AuditBody>(200, "A page of entries.")
            .WithExample(
                $$"""
                {"entries":[{"id":812,"at":"2025-01-17T11:00:00Z","actor_id":"{{Example.User}}","actor_email":"admin@example.com",
                "address":"203.0.113.7","action":"video.take_down","details":{"reason":"Spam."},"resource_id":"{{Example.Video}}",
                "actor_name":"Ada (admin@example.com)","resource_name":"Holiday","detail_names":{} }],"next":"812"}
                """
            );

    private static async Task<IResult> ListAsync(
        AuditLog log,
        AccountNames names,
        AuditNames titles,
        string? actor,
        string? action,
        string? resource,
        string? since,
        string? until,
        string? after,
        int? limit,
        CancellationToken ct
    )
    {
        if (Page.Read<long>(after, limit, text => long.TryParse(text, out var id) ? id : null, out var page, out var below) is { } refusal)
        {
            return refusal;
        }

        if (!VideoSearch.TryTime(since, out var from) || !VideoSearch.TryTime(until, out var to))
        {
            return Problems.InvalidField.ToResult("since and until must be in ISO 8601, such as 2025-01-17 or 2025-01-17T09:55:00Z.");
        }

        if (!$"{action}{resource}".IsText())
        {
            return Problems.InvalidField.ToResult("action and resource must not contain control characters.");
        }

        AuditFilter filter = new(await names.ResolveAsync(actor, ct), Given(action), Given(resource), from, to);
        var (shown, next) = page.Cut(await log.ListAsync(filter, below ?? long.MaxValue, page.Asked, ct), entry => $"{entry.Id}");
        return PlainJson.Answer(new AuditBody(await titles.AddToAsync(shown, ct), next), AuditJson.Default.AuditBody);

        static string? Given(string? text) => string.IsNullOrWhiteSpace(text) ? null : text.Trim();
    }
}
