using System.Text;

namespace Lifecycle.Contracts.Media;

/// <summary>A named part of a video. It lasts until the next one starts.</summary>
/// <param name="Start">Seconds.</param>
public sealed record VideoChapter(double Start, string Title)
{
    public const int MaxCount = 200;
    public const int MaxTitleChars = 200;

    /// <summary>Orders chapters from a file or a text, and brings them within the limits.</summary>
    public static IReadOnlyList<VideoChapter> Normalize(IEnumerable<VideoChapter> chapters) =>
        [
            .. chapters
                .Select(chapter => chapter with { Start = Math.Round(Math.Max(0, chapter.Start), 3) })
                .OrderBy(chapter => chapter.Start)
                .DistinctBy(chapter => chapter.Start)
                .Take(MaxCount)
                .Select(
                    (chapter, i) => chapter with { Title = Clean(chapter.Title) is { Length: > 0 } title ? title : $"Chapter {i + 1}" }
                ),
        ];

    /// <summary>Converts ordered chapters from source time to the positions in a version.</summary>
    public static IEnumerable<VideoChapter> Within(SourceRange range, IReadOnlyList<VideoChapter> chapters)
    {
        for (var i = 0; i < chapters.Count; i++)
        {
            var end = i + 1 < chapters.Count ? chapters[i + 1].Start : double.PositiveInfinity;
            if (range.Clip(chapters[i].Start, end) is { } shown && Math.Round(shown.Start, 3) < Math.Round(shown.End, 3))
            {
                yield return chapters[i] with
                {
                    Start = Math.Round(shown.Start, 3),
                };
            }
        }
    }

    private static string Clean(string title) =>
        string.Concat(
                title[..Math.Min(title.Length, MaxTitleChars)]
                    .EnumerateRunes()
                    .Select(rune => Rune.IsControl(rune) || rune == Rune.ReplacementChar ? new Rune(' ') : rune)
            )
            .Trim();
}
