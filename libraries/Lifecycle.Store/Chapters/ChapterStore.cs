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
    private const string Select = $"""
        select v.chapters::text, coalesce(p.media, v.probe) ->> 'chapters', v.description_start, {ServedRange.Columns}
        from videos v left join video_versions p on p.video_id = v.id and p.version = coalesce($2::int, v.version) where v.id = $1
        """;

    public async Task<StoredChapters> ReadAsync(Guid videoId, CancellationToken ct) =>
        await database.Source.FirstAsync(Select, [videoId, null], Map, ct) ?? new(null, null, 0, SourceRange.Whole);

    /// <param name="chapters">In order, with positions in the served version. Null returns to those of the description or file.</param>
    /// <returns>False if clients cannot see the video.</returns>
    public async Task<bool> SetAsync(Guid videoId, IReadOnlyList<VideoChapter>? chapters, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await transaction.LockVideoAsync(videoId, ct) is not { } video || !VideoLifecycle.IsVisible(video.State))
        {
            return false;
        }

        var old = (await transaction.Connection.FirstAsync(Select, [videoId, null], Map, ct))!;
        var changed = await transaction.Connection.ExecuteAsync(
            "update videos set chapters = $2::jsonb where id = $1 and chapters is distinct from $2::jsonb",
            [videoId, Write(chapters is { Count: > 0 } ? Merge(old, chapters) : chapters)],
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

    /// <summary>Sets the seconds that are added to the description's timestamps in the served version.</summary>
    /// <returns>False if clients cannot see the video.</returns>
    public async Task<bool> ShiftDescriptionAsync(Guid videoId, double shift, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await transaction.LockVideoAsync(videoId, ct) is not { } video || !VideoLifecycle.IsVisible(video.State))
        {
            return false;
        }

        var start = (await transaction.RangeOfAsync(video, ct)).ToSource(shift);
        await transaction.Connection.ExecuteAsync("update videos set description_start = $2 where id = $1", [videoId, start], ct);
        await transaction.ContentChangedAsync(video, ct);
        await transaction.AuditAsync("video.update", videoId, [("description_shift", $"{shift}")], ct);
        await transaction.CommitAsync(ct);
        return true;
    }

    /// <summary>Keeps chapters and timestamps where viewers saw them in another file, without those that were trimmed off.</summary>
    /// <param name="video">With the version that is being replaced.</param>
    /// <param name="start">Where the new version begins in its file.</param>
    internal static async Task CarryOverAsync(NpgsqlConnection connection, LockedVideo video, double start, CancellationToken ct)
    {
        var old = (await connection.FirstAsync(Select, [video.Id, video.Version], Map, ct))!;
        var shown = old.Custom is null ? null : VideoChapter.Within(old.Range, old.Custom);
        await connection.ExecuteAsync(
            "update videos set chapters = $2::jsonb, description_start = description_start + $3 where id = $1",
            [video.Id, Write(shown?.Select(each => each with { Start = each.Start + start })), start - old.Range.Start],
            ct
        );
    }

    /// <summary>Replaces the chapters within a trim, and keeps the others for when it is undone.</summary>
    private static IEnumerable<VideoChapter> Merge(StoredChapters old, IReadOnlyList<VideoChapter> shown)
    {
        var (range, stored) = (old.Range, old.Custom ?? []);
        var within = shown.Select(each => each with { Start = range.ToSource(each.Start) }).ToList();

        // Without a chapter at 0, an earlier one would reach into the trim.
        var before = stored.Where(each => shown[0].Start == 0 && each.Start <= range.Start).TakeLast(VideoChapter.MaxCount).ToList();
        if (before.Count > 0)
        {
            within[0] = within[0] with { Start = before[^1].Start };
        }

        var after = stored.Where(each => each.Start >= range.End && each.Start > within[^1].Start).Take(VideoChapter.MaxCount);
        return [.. before.SkipLast(1), .. within, .. after];
    }

    private static string? Write(IEnumerable<VideoChapter>? chapters) =>
        chapters is null ? null : JsonSerializer.Serialize(chapters.ToArray(), ChapterRowJson.Default.VideoChapterArray);

    private static StoredChapters Map(NpgsqlDataReader row) => new(Read(row, 0), Read(row, 1), row.GetDouble(2), ServedRange.Read(row, 3));

    private static VideoChapter[]? Read(NpgsqlDataReader row, int column) =>
        JsonSerializer.Deserialize(row.GetNullable<string>(column) ?? "null", ChapterRowJson.Default.VideoChapterArray);
}
