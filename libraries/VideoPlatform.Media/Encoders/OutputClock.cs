namespace VideoPlatform.Media.Encoders;

/// <summary>
/// The clock of the files that ffmpeg writes: output time plus a constant, so that no decode time is negative (x264 starts two frames
/// early). The constant is subtracted when the segments are written.
/// </summary>
internal static class OutputClock
{
    public const int ShiftSeconds = 10;

    public const long ShiftTicks = (long)ShiftSeconds * VideoPlan.Timescale;

    /// <summary>Converts a source time in microseconds to seconds on this clock.</summary>
    public static string FromSource(long microseconds, long originTicks) =>
        Seconds(microseconds - (originTicks * 100 / 9) + (ShiftSeconds * 1_000_000L));

    /// <summary>Formats microseconds as seconds with six decimals.</summary>
    public static string Seconds(long microseconds) => $"{microseconds / 1_000_000m:0.000000}";

    public static string SecondsOfTicks(long ticks) => Seconds(ticks * 100 / 9);
}
