using System.Globalization;
using System.Text.RegularExpressions;

namespace Lifecycle.Contracts.Media;

/// <summary>Reads a position in a video as people type it. Caption files have the grammars of their formats.</summary>
public static partial class TimeText
{
    /// <summary>Reads <c>1:04:05</c>, <c>4:05.25</c>, <c>1h4m5s</c> or seconds, with a point or a comma, to the millisecond.</summary>
    /// <returns><see langword="null"/> if it is not a time.</returns>
    public static double? SecondsOf(string text)
    {
        var time = text.Trim().Replace(',', '.');
        var parts = WithUnits().Match(time) is { Success: true } units ? units.Result("0${h}:0${m}:0${s}").Split(':') : time.Split(':');
        var seconds = 0.0;
        foreach (var part in parts)
        {
            if (!double.TryParse(part, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number))
            {
                return null;
            }

            seconds = (seconds * 60) + number;
        }

        return parts.Length <= 3 && double.IsFinite(seconds) ? Math.Round(seconds, 3) : null;
    }

    [GeneratedRegex(
        @"^(?=.)((?<h>[0-9]+)h)?((?<m>[0-9]+)m)?((?<s>[0-9]+(\.[0-9]+)?)s?)?$",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture,
        1000
    )]
    private static partial Regex WithUnits();
}
