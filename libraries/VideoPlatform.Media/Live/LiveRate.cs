using System.Runtime.InteropServices;
using FFMpegCore;

namespace VideoPlatform.Media.Live;

/// <summary>A constant frame rate whose segments of about two seconds have a whole number of frames.</summary>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct LiveRate(int Numerator, int Denominator)
{
    /// <summary>Common rates of cameras and encoders. Any other rate is converted to the nearest of these.</summary>
    private static readonly LiveRate[] _usual =
    [
        new(10, 1),
        new(12, 1),
        new(25, 2),
        new(15, 1),
        new(20, 1),
        new(24_000, 1001),
        new(24, 1),
        new(25, 1),
        new(30_000, 1001),
        new(30, 1),
        new(48, 1),
        new(50, 1),
        new(60_000, 1001),
        new(60, 1),
    ];

    public double PerSecond => (double)Numerator / Denominator;

    /// <summary>Frames in a segment of 2 s, or of 2.002 s for NTSC rates.</summary>
    public int SegmentFrames => (int)Math.Round(2 * PerSecond);

    /// <summary>About half the rate, for a worker that could not keep up with all frames.</summary>
    public LiveRate Halved => Nearest(PerSecond / 2);

    public override string ToString() => $"{Numerator}/{Denominator}";

    /// <summary>Returns the rate of the timestamps, or the average rate if many pictures are missing.</summary>
    public static LiveRate Of(VideoStream video)
    {
        var (own, average) = (Known(video.RealFrameRate), Known(video.AverageFrameRate));
        return Nearest(
            own is > 0 && (average is 0 || own <= 1.6 * average) ? own
            : average > 0 ? average
            : 30
        );
    }

    private static LiveRate Nearest(double perSecond) => _usual.MinBy(rate => Math.Abs(rate.PerSecond - perSecond));

    /// <summary>Returns 0 for an unknown rate, which ffprobe prints as 0/0.</summary>
    private static double Known(double perSecond) => double.IsFinite(perSecond) ? perSecond : 0;
}
