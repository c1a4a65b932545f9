using System.Text.Json.Serialization;
using Lifecycle.Contracts.Media;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Transitions;

namespace Lifecycle.Store.Chapters;

/// <summary>What a video's chapters are made from. Times are in source time.</summary>
/// <param name="Custom">Null unless the owner has set chapters.</param>
/// <param name="DescriptionStart">The time that 0:00 means in the description.</param>
public sealed record StoredChapters(
    IReadOnlyList<VideoChapter>? Custom,
    IReadOnlyList<VideoChapter>? OfFile,
    double DescriptionStart,
    SourceRange Range
);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(VideoChapter[]))]
internal sealed partial class ChapterRowJson : JsonSerializerContext;

public sealed class ChapterStore(LifecycleDatabase database)
{
    public async Task<StoredChapters> ReadAsync(Guid videoId, CancellationToken ct) =>
        await database.Source.FirstAsync(
            $"""
            select v.chapters::text, coalesce(p.media, v.probe) ->> 'chapters', v.description_start, {ServedRange.Columns}
            from videos v left join video_versions p on p.video_id = v.id and p.version = v.version where v.id = $1
            """,
            [videoId],
            row => new StoredChapters(Read(row, 0), Read(row, 1), row.GetDouble(2), ServedRange.Read(row, 3)),
            ct
        ) ?? new(null, null, 0, SourceRange.Whole);

    /// <param name="chapters">In order, with positions in the served version. Null returns to those of the description or file.</param>
    /// <returns>False if clients cannot see the video.</returns>
    public async Task<bool> SetAsync(Guid videoId, IReadOnlyList<VideoChapter>? chapters, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await transaction.LockVideoAsync(videoId, ct) is not { } video || !VideoLifecycle.IsVisible(video.State))
        {
            return false;
        }

        var range = await transaction.RangeOfAsync(video, ct);
        var stored = chapters?.Select(chapter => chapter with { Start = range.ToSource(chapter.Start) }).ToArray();
        var changed = await transaction.Connection.ExecuteAsync(
            "update videos set chapters = $2::jsonb where id = $1 and chapters is distinct from $2::jsonb",
            [videoId, stored is null ? null : JsonSerializer.Serialize(stored, ChapterRowJson.Default.VideoChapterArray)],
            ct
        );
        if (changed > 0)
        {
            await transaction.ContentChangedAsync(video, ct);
            await transaction.AuditAsync("video.update", videoId, [("chapters", chapters is null ? "automatic" : $"{chapters.Count}")], ct);
            await transaction.CommitAsync(ct);
        }

        return true;
    }

    private static VideoChapter[]? Read(NpgsqlDataReader row, int column) =>
        JsonSerializer.Deserialize(row.GetNullable<string>(column) ?? "null", ChapterRowJson.Default.VideoChapterArray);
}
