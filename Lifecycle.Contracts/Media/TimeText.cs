using System.Globalization;

namespace Lifecycle.Contracts.Media;

/// <summary>Reads a position in a video as people type it. Caption files have the grammars of their formats.</summary>
public static class TimeText
{
    /// <summary>Reads <c>1:04:05</c>, <c>4:05.25</c> or plain seconds, with a point or a comma, to the millisecond.</summary>
    /// <returns><see langword="null"/> if it is not a time.</returns>
    public static double? SecondsOf(string text)
    {
        var (parts, seconds) = (text.Trim().Replace(',', '.').Split(':'), 0.0);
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
}
