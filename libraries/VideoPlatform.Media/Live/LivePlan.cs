using FFMpegCore;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Planning;

namespace VideoPlatform.Media.Live;

/// <summary>The input cannot be encoded or is not accepted. The connection is closed.</summary>
internal sealed class InputRefusedException(string reason) : Exception(reason);

/// <summary>Describes a live input and the renditions made from it.</summary>
/// <param name="HasAudio">If false, the audio track is silence.</param>
/// <param name="Renditions">Best first, never larger than the input.</param>
internal sealed record LivePlan(PictureFormat Picture, LiveRate Rate, bool HasAudio, IReadOnlyList<RenditionPlan> Renditions)
{
    public const string AudioTrack = "audio";

    public const int AudioKbps = 128;

    public const int AudioRate = 48_000;

    /// <summary>Reserve for pictures with more detail than the measured clip, and for other processes on the machine.</summary>
    private const double Headroom = 1.5;

    /// <summary>Cost of decoding and scaling a pixel of the input, relative to encoding one.</summary>
    private const double DecodeShare = 0.15;

    private const int MaxLongSide = 4096;
    private const int MaxShortSide = 2304;

    /// <summary>Smallest first, so that there is always a rendition for a slow connection.</summary>
    private static readonly int[] _ladder = [240, 480, 720, 1080];

    private const int MinRungs = 2;
    private const double Crf = 23;

    public const int AudioBandwidth = AudioKbps * 1100;

    /// <summary>ffmpeg's name of the container that the encoder gets.</summary>
    public string InputFormat { get; init; } = "mpegts";

    public EncoderProfile Profile => EncoderProfile.ForLive(Rate.SegmentFrames);

    /// <summary>The load on a slot in pixels per second.</summary>
    public double Load =>
        Rate.PerSecond * (Renditions.Sum(each => (double)each.Width * each.Height) + DecodeShare * Picture.Width * Picture.Height);

    /// <summary>The maximum bit rate of a segment, including the container.</summary>
    public int Bandwidth(RenditionPlan rendition) => (int)(Profile.MaxBandwidth(rendition) * 1.03);

    /// <param name="pixelsPerSecond">Capacity of a slot, or <see langword="null"/> if not measured yet.</param>
    public static LivePlan Of(IMediaAnalysis input, string preset, long? pixelsPerSecond)
    {
        if (input.Video is not { } video)
        {
            throw new InputRefusedException("The input has no video.");
        }
        var (width, height) = video.Size;
        if (Math.Max(width, height) > MaxLongSide || Math.Min(width, height) > MaxShortSide)
        {
            throw new InputRefusedException($"The video is {width}x{height}; the maximum is {MaxLongSide}x{MaxShortSide}.");
        }

        return Of(PicturePlanner.Plan(video), LiveRate.Of(video), input.Audio.Any(), preset, pixelsPerSecond) with
        {
            InputFormat = input.Format.FormatName == "matroska,webm" ? "matroska" : "mpegts",
        };
    }

    /// <summary>Chooses as many rungs as the slot can encode. If even the fewest are too many, a frame rate above 30 is halved.</summary>
    public static LivePlan Of(PictureFormat picture, LiveRate own, bool hasAudio, string preset, long? pixelsPerSecond)
    {
        for (var rungs = _ladder.Length; rungs >= MinRungs; rungs--)
        {
            if (With(own, rungs) is var plan && Headroom * plan.Load <= pixelsPerSecond)
            {
                return plan;
            }
        }
        return With(pixelsPerSecond is not null && own.PerSecond > 30 ? own.Halved : own, MinRungs);

        LivePlan With(LiveRate rate, int count)
        {
            MediaSettings settings = new()
            {
                Preset = preset,
                Crf = Crf,
                Ladder = LadderRung.Of(_ladder[..count]),
            };
            return new(picture, rate, hasAudio, LadderPlanner.Plan(picture.Width, picture.Height, rate.PerSecond, settings));
        }
    }
}
