using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Lifecycle.Contracts.Jobs;

/// <summary>The output of a transcode job, as requested through the Transcoding API.</summary>
/// <param name="Resolution">One of <see cref="TranscodeFormats.Resolutions"/>, or <see langword="null"/> for the source's size. Never
/// larger than the source.</param>
/// <param name="OutputFormat">One of the keys of <see cref="TranscodeFormats.Codecs"/>.</param>
/// <param name="Codec">The video encoder's name in ffmpeg.</param>
/// <param name="Bitrate">The average in bit/s, or <see langword="null"/> for constant quality, capped except in AV1.</param>
/// <param name="Preset">One of <see cref="TranscodeFormats.Presets"/>, or <see langword="null"/> for the worker's default.</param>
public sealed record TranscodeConfig(string? Resolution, string OutputFormat, string Codec, long? Bitrate, string? Preset);

/// <param name="Name">The path below <c>/jobs/{id}/output/</c>. A job's first file is the output itself.</param>
/// <param name="Sha256">Lower-case hexadecimal.</param>
public sealed record JobFile(string Name, string Key, long Bytes, string Sha256, string ContentType);

/// <summary>The result of a completed transcode job, measured on the file.</summary>
/// <param name="DurationSeconds">The duration of the longest track.</param>
/// <param name="Width">0 if there is no video track.</param>
/// <param name="VideoCodec">The codec's name in ffprobe, or <see langword="null"/> if there is no video track.</param>
public sealed record JobOutput(
    IReadOnlyList<JobFile> Files,
    double DurationSeconds,
    int Width,
    int Height,
    string? VideoCodec,
    string? AudioCodec
);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(TranscodeConfig))]
[JsonSerializable(typeof(JobOutput))]
public sealed partial class JobJson : JsonSerializerContext;

/// <summary>The formats that can be requested. The workers' ffmpeg determines which of the codecs are available.</summary>
public static class TranscodeFormats
{
    /// <summary>The video codecs that each container supports, the default first.</summary>
    public static FrozenDictionary<string, string[]> Codecs { get; } =
        new Dictionary<string, string[]>
        {
            ["mp4"] = ["libx264", "libx265", "libvpx-vp9", "libsvtav1"],
            ["webm"] = ["libvpx-vp9", "libsvtav1"],
            ["mkv"] = ["libx264", "libx265", "libvpx-vp9", "libsvtav1"],
            ["hls"] = ["libx264", "libx265", "libvpx-vp9", "libsvtav1"],
        }.ToFrozenDictionary();

    public static IReadOnlyList<string> AllCodecs { get; } = Codecs["mp4"];

    /// <summary>The shorter side in pixels, by resolution name.</summary>
    public static FrozenDictionary<string, int> Resolutions { get; } =
        new[] { 2160, 1440, 1080, 720, 480, 360, 240 }.ToFrozenDictionary(side => $"{side}p");

    /// <summary>The presets of x264, slowest last. Other encoders derive their speed setting from the preset's position.</summary>
    public static ImmutableArray<string> Presets { get; } =
    ["ultrafast", "superfast", "veryfast", "faster", "fast", "medium", "slow", "slower", "veryslow"];

    public const string DefaultFormat = "mp4";

    /// <summary>The allowed bit rates in bit/s. No codec makes a usable picture with less, and no 2160p rendition needs more.</summary>
    public static (long Least, long Most) Bitrates => (50_000, 200_000_000);

    /// <summary>
    /// Returns the worker slots that an encode takes. One slot is an H.264 encode of up to 1080p. With the veryfast preset, other codecs
    /// and larger sizes took two to four times its memory and time.
    /// </summary>
    public static int SlotsOf(string codec, long pixels) => (codec == "libx264" ? 1 : 2) * (pixels > 1920L * 1088 ? 2 : 1);
}
