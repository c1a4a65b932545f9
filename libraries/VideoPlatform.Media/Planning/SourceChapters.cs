using Lifecycle.Contracts.Media;

namespace VideoPlatform.Media.Planning;

internal static class SourceChapters
{
    /// <returns>The chapters of the uploaded file in source time, or <see langword="null"/> if it has none.</returns>
    public static IReadOnlyList<VideoChapter>? Of(SourceReading source) =>
        source.Original.Raw.Chapters is { Count: > 0 } chapters
            ? VideoChapter.Normalize(
                chapters.Select(chapter => new VideoChapter(
                    double.TryParse(chapter.StartTime, out var start) ? start - Math.Max(0, source.Original.StartSeconds) : 0,
                    chapter.Tags?.Values.FirstOrDefault() ?? "" // the title, in any letter case: no other tag is probed
                ))
            )
            : null;
}
