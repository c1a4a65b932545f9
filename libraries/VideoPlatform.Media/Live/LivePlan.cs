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

    /// <summary>Cost of decoding and scaling a pixel of the input, relative to encoding one.</summary>
    private const double DecodeShare = 0.15;

    private const int MaxLongSide = 4096;
    private const int MaxShortSide = 2304;

    public const int AudioBandwidth = AudioKbps * 1100;

    /// <summary>ffmpeg's name of the container that the encoder gets.</summary>
    public string InputFormat { get; init; } = "mpegts";

    /// <summary>The owner's setting.</summary>
    public bool AllowsPassthrough { get; init; } = true;

    /// <summary>Tells the owner why the video is not passed through.</summary>
    public string? PassthroughFault { get; init; }

    public bool IsLowLatency { get; init; }

    /// <summary>One for each slot.</summary>
    public int Threads { get; init; } = 1;

    public bool PassesThrough => Renditions is [{ IsCopied: true }, ..];

    public EncoderProfile Profile =>
        EncoderProfile.ForLive(Rate.SegmentFrames) with
        {
            Threads = Threads,
            FollowsSource = PassesThrough,
            IsLowLatency = IsLowLatency,
        };

    /// <summary>The load in pixels per second.</summary>
    public double Load =>
        Renditions.Where(each => !each.IsCopied).Sum(each => RateOf(each) * each.Width * each.Height)
        + (Rate.PerSecond * DecodeShare * Picture.Width * Picture.Height);

    /// <summary>The rungs below passed-through video have at most 30 frames a second.</summary>
    public double RateOf(RenditionPlan rendition) =>
        (PassesThrough && !rendition.IsCopied && Rate.PerSecond > 30 ? Rate.Halved : Rate).PerSecond;

    /// <summary>The maximum bit rate of a segment, including the container.</summary>
    public int Bandwidth(RenditionPlan rendition) => (int)(Profile.MaxBandwidth(rendition) * 1.03);

    /// <returns>A plan without renditions, for <see cref="LiveLadder"/>.</returns>
    public static LivePlan Of(IMediaAnalysis input)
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

        var picture = PicturePlanner.Plan(video);
        return new(picture, LiveRate.Of(video), input.Audio.Any(), [])
        {
            InputFormat = input.Format.FormatName == "matroska,webm" ? "matroska" : "mpegts",
            PassthroughFault = Passthrough.FaultOf(video, picture),
        };
    }
}
