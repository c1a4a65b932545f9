using Lifecycle.Contracts.Media;
using Lifecycle.Store.Chapters;

namespace VideoPlatform.Management.Chapters;

/// <param name="Chapters">In order. `start` is in seconds, and a chapter lasts until the next one starts.</param>
/// <param name="Origin">custom, description, file or none.</param>
/// <param name="DescriptionShift">Seconds to add to the description's timestamps, if the video was trimmed after they were written.</param>
public sealed record ChaptersBody(IReadOnlyList<VideoChapter> Chapters, string Origin, double? DescriptionShift)
{
    /// <summary>Present if cuts have moved the description's timestamps. `description_shift` holds before the first entry.</summary>
    public IReadOnlyList<TimestampShift>? DescriptionShifts { get; init; }

    /// <summary>With `untrimmed`, the cuts that the video had when the description's timestamps were written, if any.</summary>
    public IReadOnlyList<SourceCut>? DescriptionCuts { get; init; }
}

/// <summary>Chooses a video's chapters: those that its owner has set, or else the description's, or else the file's.</summary>
internal sealed class ChapterReader(ChapterStore store)
{
    /// <param name="duration">Of the served version; null or 0 if it is unknown.</param>
    public async Task<ChaptersBody> ReadAsync(VideoDetails video, double? duration, CancellationToken ct, bool isUntrimmed = false)
    {
        var stored = await store.ReadAsync(video.Id, ct);
        (stored, duration) = isUntrimmed ? (stored with { Range = SourceRange.Whole }, null) : (stored, duration);
        IReadOnlyList<VideoChapter> described =
        [
            .. ChapterText.FindIn(video.Fields.Description).Select(each => each with { Start = stored.Described.ToSource(each.Start) }),
        ];
        var (chapters, origin) =
            stored.Custom is { } custom ? (custom, "custom")
            : described.Count > 0 ? (described, "description")
            : (stored.OfFile ?? [], stored.OfFile is null ? "none" : "file");
        var shift = Math.Round(stored.Range.PositionOf(stored.Described.ToSource(0)), 3);
        var shifts = TimestampShift.Between(stored.Described, stored.Range);
        return new(
            [.. VideoChapter.Within(stored.Range, chapters).Where(chapter => duration is not > 0 || chapter.Start < duration)],
            origin,
            shift == 0 ? null : shift
        )
        {
            DescriptionShifts = shifts.Any(each => each.Seconds != shift) ? shifts : null,
            DescriptionCuts = isUntrimmed && stored.Described.Cuts.Count > 0 ? stored.Described.Cuts : null,
        };
    }
}
