using Lifecycle.Store.Descriptions;

namespace VideoPlatform.Management.Courses;

/// <summary>Keeps the words by which the titles of playlists and channels are searched.</summary>
public sealed class CourseIndex(LifecycleDatabase database)
{
    private const int Batch = 200;

    public async Task FillAsync(CancellationToken ct)
    {
        while (await FillBatchAsync(ct) >= Batch) { }
    }

    /// <returns>The number of new or changed titles that were indexed.</returns>
    internal async Task<int> FillBatchAsync(CancellationToken ct) =>
        await FillTableAsync("playlists", "uuid", ct) + await FillTableAsync("channels", "text", ct);

    private async Task<int> FillTableAsync(string table, string idType, CancellationToken ct)
    {
        var changed = await database.Source.ListAsync(
            $"select id::text, title from {table} c where indexed_title is distinct from title order by c.id limit {Batch}",
            [],
            row => (Id: row.GetString(0), Title: row.GetString(1)),
            ct
        );
        return changed.Count == 0
            ? 0
            : await database.Source.ExecuteAsync(
                $"""
                update {table} c set indexed_title = t.title, words = to_tsvector('simple', t.words)
                from unnest($1, $2, $3) t (id, title, words),
                    lateral (select id from {table} where id = t.id::{idType} for no key update skip locked) free
                where c.id = free.id
                """,
                [
                    changed.Select(course => course.Id).ToArray(),
                    changed.Select(course => course.Title).ToArray(),
                    changed.Select(course => SearchText.Normalize(course.Title)).ToArray(),
                ],
                ct
            );
    }
}
