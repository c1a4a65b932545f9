namespace VideoPlatform.Web.Components;

/// <summary>A position in a video, to the millisecond.</summary>
internal static class Timecode
{
    /// <returns><c>4:05</c>, <c>4:05.25</c> or <c>1:04:05</c>.</returns>
    public static string Write(double? seconds) =>
        seconds is { } known && Math.Round(known, 3) is var time ? $"{Format.Duration(Math.Floor(time))}{time % 1:#.###}" : "";

    /// <returns>The time to a tenth of a second, as <c>shortTimeOf</c> in the browser writes it.</returns>
    public static string WriteShort(double? seconds) =>
        seconds is { } known ? Write(Math.Round(known * 10, MidpointRounding.AwayFromZero) / 10) : "";
}
