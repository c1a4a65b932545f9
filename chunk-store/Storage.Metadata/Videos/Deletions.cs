using Storage.Metadata.Http;

namespace Storage.Metadata.Videos;

/// <summary>
/// Reports deletions to the platform. The rows are the deleted videos themselves: a deletion is listed from its own transaction until it is
/// acknowledged, so a crash cannot lose it. No sequence number is used, because it would miss a transaction that commits late.
/// </summary>
internal sealed class Deletions(NpgsqlDataSource database)
{
    private const int MaxListed = 100;

    public Task<List<string>> ListAsync(CancellationToken ct) =>
        database.ListAsync(
            "select id from videos where status = 'deleted' and not is_deletion_taken order by status_since limit $1",
            [MaxListed],
            row => row.GetString(0),
            ct
        );

    public Task AcknowledgeAsync(string videoId, CancellationToken ct) =>
        database.ExecuteAsync("update videos set is_deletion_taken = true where id = $1 and status = 'deleted'", [videoId], ct);
}

/// <summary>Extends the V-Stack API; for workers.</summary>
internal static class StoredVideoDeletionRoutes
{
    public static void MapDeletions(this IEndpointRouteBuilder routes)
    {
        routes.MapGet("/deletions", ListAsync).RequireRole(StoreRole.Writer);
        routes.MapDelete("/deletions/{videoId}", AcknowledgeAsync).RequireRole(StoreRole.Writer);
    }

    private static async Task<IResult> ListAsync(Deletions deletions, CancellationToken ct) =>
        PlainJson.Answer(new DeletionsBody(await deletions.ListAsync(ct)), StoredVideoJson.Default.DeletionsBody);

    /// <summary>Returns 204 even if there is no such deletion, so that it can be repeated.</summary>
    private static async Task<IResult> AcknowledgeAsync(string videoId, Deletions deletions, CancellationToken ct)
    {
        if (Ids.NormalizeVideo(videoId) is { } id)
        {
            await deletions.AcknowledgeAsync(id, ct);
        }

        return Results.NoContent();
    }
}
