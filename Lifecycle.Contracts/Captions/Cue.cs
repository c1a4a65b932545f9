using System.Net;
using Lifecycle.Contracts.Media;

namespace Lifecycle.Contracts.Captions;

/// <summary>A text and when it is shown, in milliseconds.</summary>
/// <param name="Text">Valid WebVTT cue text: escaped, with balanced tags, and without blank lines.</param>
/// <param name="Settings">Valid WebVTT cue settings, or empty.</param>
public readonly record struct Cue(int Start, int End, string Text, string Settings = "")
{
    public static int MillisecondsOf(double seconds) => (int)Math.Round(seconds * 1000);

    /// <summary>Returns the text on one line, without tags and escapes.</summary>
    public string ToPlainText() => WebUtility.HtmlDecode(WithoutTags()).Replace('\n', ' ');

    internal string WithoutTags() => string.Concat(Text.Split('<', '>').Where((_, index) => index % 2 == 0));
}

/// <summary>Converts cues between source time and the time of a version.</summary>
public static class CueTimes
{
    /// <summary>A cue that keeps this many milliseconds is shown, however long it was.</summary>
    private const int MinRemainder = 3000;

    /// <summary>Whether the version shows only a part of the cue's time.</summary>
    public static bool IsDividedBy(this Cue cue, SourceRange range) => IsDivided(cue, InMilliseconds(range));

    /// <summary>A cue outlasts its speech, so one that has lost most of its time says what was cut off.</summary>
    public static bool IsShownIn(this Cue cue, SourceRange range) => IsShown(cue, InMilliseconds(range));

    public static IEnumerable<Cue> Within(this IEnumerable<Cue> cues, int start, int end) =>
        cues.Select(cue => cue with { Start = Math.Max(cue.Start, start), End = Math.Min(cue.End, end) }).Where(cue => cue.Start < cue.End);

    public static IEnumerable<Cue> Shifted(this IEnumerable<Cue> cues, int milliseconds) =>
        cues.Select(cue => cue with { Start = cue.Start + milliseconds, End = cue.End + milliseconds });

    /// <summary>Converts stored cues to the version's times. Equal ones that meet at a join become one.</summary>
    /// <param name="seconds">The version's duration, or <see langword="null"/> to keep cues after the end of the source.</param>
    public static IEnumerable<Cue> ShownIn(this IEnumerable<Cue> stored, SourceRange range, double? seconds = null)
    {
        var times = InMilliseconds(range);
        var joins = times.Parts().Skip(1).Select(part => (int)part.Position).ToHashSet();
        List<Cue> shown = [];
        Dictionary<(int End, string Text, string Settings), int> atJoins = [];
        foreach (var cue in stored.Where(cue => IsShown(cue, times)).Select(cue => Moved(cue, times)))
        {
            if (atJoins.Remove((cue.Start, cue.Text, cue.Settings), out var index))
            {
                shown[index] = shown[index] with { End = cue.End };
            }
            else
            {
                index = shown.Count;
                shown.Add(cue);
            }

            if (joins.Contains(cue.End))
            {
                atJoins[(cue.End, cue.Text, cue.Settings)] = index;
            }
        }

        return shown.Within(0, seconds is { } end ? Cue.MillisecondsOf(end) : int.MaxValue);
    }

    /// <summary>Converts a version's cues to source time. One across a join becomes two, because a long cut would hide it.</summary>
    public static IEnumerable<Cue> InSourceOf(this IEnumerable<Cue> shown, SourceRange range)
    {
        var parts = InMilliseconds(range).Parts();
        return shown.SelectMany(cue =>
        {
            var pieces = parts
                .SelectMany(part => new[] { cue }.Shifted((int)part.Skipped).Within((int)part.Start, IntOf(part.End)))
                .ToList();
            var longest = pieces.Select(piece => piece.End - piece.Start).DefaultIfEmpty().Max();
            // Each piece has the whole text. A short one would show it even after the words had been cut.
            return pieces.Where(piece => piece.End - piece.Start >= Math.Min(MinRemainder, longest));
        });

        static int IntOf(double time) => (int)Math.Min(time, int.MaxValue);
    }

    /// <summary>Replaces what a version shows. Cues that were trimmed off or cut stay, so that undoing the edit restores them.</summary>
    public static IEnumerable<Cue> Replacing(this IEnumerable<Cue> shown, IReadOnlyList<Cue> stored, SourceRange range)
    {
        var times = InMilliseconds(range);
        var parts = times.Parts();
        List<Cue> wanted = [.. shown.Within(0, (int)times.SecondsOf(int.MaxValue))];
        var sent = wanted.ToHashSet();
        // A divided cue stays whole, unless the part that is shown was changed.
        var stays = stored.ToLookup(cue => !IsShown(cue, times) || (IsDivided(cue, times) && sent.Contains(Moved(cue, times))));
        var unchanged = stays[true].Where(cue => IsShown(cue, times)).Select(cue => Moved(cue, times)).ToHashSet();
        var changed = stays[false].Where(cue => IsDivided(cue, times)).ToList();
        var hidden = parts.Select(part => part.End).Prepend(0).Zip(parts.Select(part => part.Start).Append(int.MaxValue));
        Cue[] cues =
        [
            .. stays[true],
            .. hidden.SelectMany(gap => changed.Within((int)Math.Min(gap.First, int.MaxValue), (int)gap.Second)),
            .. wanted.Where(cue => !unchanged.Contains(cue)).InSourceOf(range),
        ];
        return cues.OrderBy(cue => cue.Start);
    }

    private static SourceRange InMilliseconds(SourceRange range) => range.InUnits(1000);

    private static Cue Moved(Cue cue, SourceRange times) =>
        times.Clip(cue.Start, cue.End) is var (start, end) ? cue with { Start = (int)start, End = (int)end } : cue with { End = cue.Start };

    private static bool IsDivided(Cue cue, SourceRange times) => RemainderOf(cue, times) is > 0 and var rest && rest < cue.End - cue.Start;

    private static bool IsShown(Cue cue, SourceRange times) =>
        RemainderOf(cue, times) is > 0 and var rest && rest >= Math.Min(MinRemainder, (cue.End - cue.Start) / 2.0);

    private static double RemainderOf(Cue cue, SourceRange times) => times.Clip(cue.Start, cue.End) is var (start, end) ? end - start : 0;
}
