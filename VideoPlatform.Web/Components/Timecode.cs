using System.Globalization;

namespace VideoPlatform.Web.Components;

/// <summary>A position in a video, to the millisecond.</summary>
internal static class Timecode
{
    /// <returns><c>4:05</c>, <c>4:05.25</c> or <c>1:04:05</c>.</returns>
    public static string Write(double? seconds) =>
        seconds is { } known && Math.Round(known, 3) is var time ? $"{Format.Duration(Math.Floor(time))}{time % 1:#.###}" : "";

    /// <summary>Reads the same, or plain seconds, with a point or a comma.</summary>
    /// <returns><see langword="null"/> if it is not a time.</returns>
    public static double? Read(string text)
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
