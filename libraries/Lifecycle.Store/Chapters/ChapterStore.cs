using System.Text.Json.Serialization;
using Lifecycle.Contracts.Media;
using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Transitions;

namespace Lifecycle.Store.Chapters;

/// <summary>What a video's chapters are made from. Times are in source time.</summary>
/// <param name="Custom">Null unless the owner has set chapters.</param>
/// <param name="Described">What the description's timestamps are positions in.</param>
public sealed record StoredChapters(
    IReadOnlyList<VideoChapter>? Custom,
    IReadOnlyList<VideoChapter>? OfFile,
    SourceRange Described,
    SourceRange Range
);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(VideoChapter[]))]
internal sealed partial class ChapterRowJson : JsonSerializerContext;

public sealed class ChapterStore(LifecycleDatabase database)
{
    private const string Select = $"""
        select v.chapters::text, coalesce(p.media, v.probe) ->> 'chapters', v.description_start, v.description_cuts, {ServedRange.Columns}
        from videos v left join video_versions p on p.video_id = v.id and p.version = coalesce($2::int, v.version) where v.id = $1
        """;

    public async Task<StoredChapters> ReadAsync(Guid videoId, CancellationToken ct) =>
        await database.Source.FirstAsync(Select, [videoId, null], Map, ct) ?? new(null, null, SourceRange.Whole, SourceRange.Whole);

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
    /// <param name="cuts">If given, the timestamps skip these, and the shift leads to the file's times instead.</param>
    /// <returns>False if clients cannot see the video.</returns>
    public async Task<bool> ShiftDescriptionAsync(Guid videoId, double shift, IReadOnlyList<SourceCut>? cuts, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await transaction.LockVideoAsync(videoId, ct) is not { } video || !VideoLifecycle.IsVisible(video.State))
        {
            return false;
        }

        var served = await transaction.RangeOfAsync(video, ct);
        var start = cuts is null ? served.ToSource(shift) : shift;
        cuts = SourceCut.Normalize(cuts ?? served.Cuts.Select(cut => cut with { Start = Math.Max(cut.Start, served.Start) }));
        await (cuts.Count > 0 ? transaction.UseAsync(SourceCut.Feature, ct) : Task.CompletedTask);
        await transaction.Connection.ExecuteAsync(
            "update videos set description_start = $2, description_cuts = $3 where id = $1",
            [videoId, start, cuts.ToColumn()],
            ct
        );
        await transaction.ContentChangedAsync(video, ct);
        await transaction.AuditAsync("video.update", videoId, [("description_shift", $"{shift}")], ct);
        await transaction.CommitAsync(ct);
        return true;
    }

    /// <summary>Keeps chapters and timestamps where viewers saw them in another file, without those that were trimmed off.</summary>
    /// <param name="video">With the version that is being replaced.</param>
    /// <param name="range">What the new version shows of its file.</param>
    internal static async Task CarryOverAsync(NpgsqlConnection connection, LockedVideo video, SourceRange range, CancellationToken ct)
    {
        var old = (await connection.FirstAsync(Select, [video.Id, video.Version], Map, ct))!;
        var shown = old.Custom is null ? null : VideoChapter.Within(old.Range, old.Custom);
        await connection.ExecuteAsync(
            "update videos set chapters = $2::jsonb, description_start = $3, description_cuts = $4 where id = $1",
            [
                video.Id,
                Write(shown?.Select(each => each with { Start = range.ToSource(each.Start) })),
                range.ToSource(old.Range.PositionOf(old.Described.ToSource(0))),
                range.Cuts.ToColumn(),
            ],
            ct
        );
    }

    /// <summary>Replaces the chapters that a version shows, and keeps the others for when its trim or cuts are undone.</summary>
    private static IEnumerable<VideoChapter> Merge(StoredChapters old, IReadOnlyList<VideoChapter> shown)
    {
        var (parts, stored) = (old.Range.Parts(), old.Custom ?? []);
        var within = shown.Select(each => each with { Start = old.Range.ToSource(each.Start) }).ToList();
        List<VideoChapter> hidden = [];
        foreach (var (part, from) in parts.Zip(parts.Select(each => each.End).Prepend(double.NegativeInfinity)))
        {
            // Without a chapter at the part's start, an earlier one would reach into it.
            var first = shown.ToList().FindIndex(each => each.Start == Math.Round(part.Position, 3));
            var before = stored.Where(each => each.Start >= from && Math.Round(each.Start - part.Start, 3) <= 0).ToList();
            if (first >= 0 && before.Count > 0)
            {
                within[first] = within[first] with { Start = before[^1].Start };
                hidden.AddRange(before.SkipLast(1));
            }
        }

        var after = stored.Where(each => each.Start >= parts[^1].End && each.Start > within[^1].Start).Take(VideoChapter.MaxCount);
        return hidden.TakeLast(VideoChapter.MaxCount).Concat(within).Concat(after).OrderBy(each => each.Start);
    }

    private static string? Write(IEnumerable<VideoChapter>? chapters) =>
        chapters is null ? null : JsonSerializer.Serialize(chapters.ToArray(), ChapterRowJson.Default.VideoChapterArray);

    private static StoredChapters Map(NpgsqlDataReader row) =>
        new(Read(row, 0), Read(row, 1), new(row.GetDouble(2), null) { Cuts = ServedRange.ReadCuts(row, 3) }, ServedRange.Read(row, 4));

    private static VideoChapter[]? Read(NpgsqlDataReader row, int column) =>
        JsonSerializer.Deserialize(row.GetNullable<string>(column) ?? "null", ChapterRowJson.Default.VideoChapterArray);
}
