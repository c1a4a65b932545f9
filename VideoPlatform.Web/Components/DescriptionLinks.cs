using System.Text.RegularExpressions;
using Lifecycle.Contracts.Media;

namespace VideoPlatform.Web.Components;

/// <summary>Plain text, a link to <paramref name="Url"/>, or a timestamp that seeks to <paramref name="Seconds"/>.</summary>
internal sealed record DescriptionPart(string Text, string? Url = null, double? Seconds = null);

/// <summary>Finds web addresses and timestamps in a description. Only http and https become links.</summary>
internal static partial class DescriptionLinks
{
    /// <param name="duration">Later times stay text. Null if there is no video to seek in; 0 if its length is unknown.</param>
    /// <param name="shift">Seconds by which a trim has moved the timestamps.</param>
    /// <param name="later">The same after each cut.</param>
    public static IEnumerable<DescriptionPart> Split(
        string text,
        double? duration,
        double shift,
        IReadOnlyList<TimestampShiftInfo>? later = null
    )
    {
        var done = 0;
        foreach (Match match in Candidates().Matches(text))
        {
            var isTime = char.IsAsciiDigit(match.Value[0]);
            var found = isTime ? match.Value : WithoutPunctuation(match.Value);
            if ((isTime ? Timestamp(found, duration, shift, later ?? []) : Link(found)) is { } part)
            {
                yield return new(text[done..match.Index]);
                yield return part;
                done = match.Index + found.Length;
            }
        }

        yield return new(text[done..]);
    }

    private static DescriptionPart? Timestamp(string text, double? duration, double shift, IReadOnlyList<TimestampShiftInfo> later)
    {
        var written = TimeText.SecondsOf(text)!.Value;
        var join = later.FirstOrDefault(each => each.From > written) is { } next ? next.From + next.Seconds : double.PositiveInfinity;
        var seconds = Math.Max(0, Math.Min(written + (later.LastOrDefault(each => each.From <= written)?.Seconds ?? shift), join));
        return duration == 0 || seconds < duration ? new(seconds == written ? text : Format.Duration(seconds), Seconds: seconds) : null;
    }

    private static DescriptionPart? Link(string text)
    {
        var url = text.StartsWith("www", StringComparison.OrdinalIgnoreCase) ? $"https://{text}" : text;
        return Uri.TryCreate(url, UriKind.Absolute, out _) ? new(text, url) : null;
    }

    /// <summary>A closing bracket belongs to the address only if the address opened it.</summary>
    private static string WithoutPunctuation(string url)
    {
        var (end, unopened) = (url.Length, url.Count(c => c is ')' or ']') - url.Count(c => c is '(' or '['));
        while (".,;:!?'*…".Contains(url[end - 1]) || (url[end - 1] is ')' or ']' && unopened-- > 0))
        {
            end--;
        }

        return url[..end];
    }

    [GeneratedRegex(
        """
            (?<![a-z0-9@.])(https?://|www\.)[\w\[][^\s<>"“”«»。，、（）\p{C}]*
            | (?<![a-z0-9]|[0-9]:)([0-9]{1,2}:[0-5][0-9]|[0-9]{1,3}):[0-5][0-9](\.[0-9]{1,3})?(?!:?[0-9]|[ ]?[ap]\.?m\b)
            """,
        RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture,
        1000
    )]
    private static partial Regex Candidates();
}
