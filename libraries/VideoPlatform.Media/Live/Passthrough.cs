using FFMpegCore;
using VideoPlatform.Media.Planning;

namespace VideoPlatform.Media.Live;

/// <summary>Decides whether a broadcaster's video is the top rendition as it is, and words the reason if not.</summary>
internal static class Passthrough
{
    public const string Failed =
        "It could not be packaged as it is, for example because it has several parameter sets, or changes them without a new header.";

    /// <summary>Few viewers could load more.</summary>
    private const int MaxKbps = 20_000;

    /// <returns>Why players cannot decode the video as it is, or <see langword="null"/> if they can.</returns>
    public static string? FaultOf(VideoStream video, PictureFormat picture) =>
        video.CodecName != "h264" ? "Only H.264 can be passed through."
        : video is not { Profile: "Constrained Baseline" or "Main" or "High", PixelFormat: "yuv420p" }
            ? "Set the encoder to the Main or High profile, with 8-bit 4:2:0 colour in limited range."
        : video.Rotation != 0
        || picture != new PictureFormat(video.Size.Width, video.Size.Height, false, false, ColourConversion.None, picture.Colours)
            ? "Send progressive SDR in limited range, with square pixels and without rotation."
        : null;

    /// <summary>Whether only the timing of the frames can still prevent it.</summary>
    public static bool IsPossible(LivePlan probed, EncoderQueue input) => IsWanted(probed) && FaultOf(probed, input) is null;

    public static async Task<LivePlan> PlanAsync(LivePlan probed, EncoderQueue input, LiveBudget budget, CancellationToken ct) =>
        IsPossible(probed, input) && await input.Guard.TryPassAsync(ct)
            ? LiveLadder.PassedThrough(probed, input.Kbps, budget)
            : LiveLadder.Encoded(probed, budget) with
            {
                PassthroughFault = IsWanted(probed) ? FaultOf(probed, input) ?? input.Guard.Fault : null,
            };

    /// <summary>Video without a rung below it is as cheap to encode as that rung would be.</summary>
    private static bool IsWanted(LivePlan probed) => probed.AllowsPassthrough && LiveLadder.HasRungBelow(probed.Picture);

    private static string? FaultOf(LivePlan probed, EncoderQueue input) =>
        probed.PassthroughFault
        ?? (
            input.Parameters is null || !probed.HasAudio ? "Set the audio to AAC."
            : input.Kbps > MaxKbps ? $"Lower the bit rate to {MaxKbps / 1000} Mbit/s or less."
            : null
        );
}
