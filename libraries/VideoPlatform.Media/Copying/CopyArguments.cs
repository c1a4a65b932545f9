using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Copying;

/// <summary>Copies a source's picture and sound into one file each, in the format of the chunk and audio tasks.</summary>
internal static class CopyArguments
{
    public const string Picture = "picture.mp4";
    public const string Sound = "sound.mp4";

    private static readonly string[] _videoMuxer = ["-video_track_timescale", $"{VideoPlan.Timescale}", .. ChunkArguments.Muxer];

    public static IReadOnlyList<string> Build(MediaPlan plan, string sourcePath) =>
        [
            .. Input(plan, sourcePath, seekSeconds: null),
            .. Track(plan.Video!.StreamIndex, _videoMuxer, Picture),
            .. plan.Audio.SelectMany(track => Track(track.StreamIndex, AudioArguments.FragmentedMuxer, Sound)),
        ];

    /// <summary>Copies at least the frames of a chunk. They declare the colours of the other renditions, or players would guess.</summary>
    public static IReadOnlyList<string> Rendition(MediaPlan plan, ChunkPlan chunk, string sourcePath)
    {
        var (matrix, primaries, transfer) = plan.Video!.Picture.Colours;
        var end = OutputClock.ShiftTicks + plan.OriginTicks + plan.Video.EndOf(chunk.FirstSegment + chunk.SegmentCount - 1);
        var filters =
            $"{ChunkArguments.Metadata}sample_aspect_ratio=1/1:video_full_range_flag=0"
            + $":matrix_coefficients={CodeOf(matrix)}:colour_primaries={CodeOf(primaries)}:transfer_characteristics={CodeOf(transfer)}"
            + (plan.Video.Delay is null ? "" : $":{ChunkArguments.TickRate(plan.Video.FrameRate)}");
        string[] options = ["-to", OutputClock.SecondsOfTicks(end), "-bsf:v", filters, "-tag:v", "avc1", .. _videoMuxer];
        return [.. Input(plan, sourcePath, chunk.SeekSeconds), .. Track(plan.Video.StreamIndex, options, Picture)];
    }

    /// <summary>ITU-T H.273 has the same numbers for these matrices, primaries and transfers.</summary>
    private static int CodeOf(string colours) =>
        colours switch
        {
            "bt470bg" => 5,
            "smpte170m" => 6,
            _ => 1,
        };

    private static IEnumerable<string> Input(MediaPlan plan, string sourcePath, double? seekSeconds) =>
        [
            // A shift of whole seconds is exact in every time base. The origin is subtracted later, in ticks.
            .. FfmpegArguments.Quiet,
            .. FfmpegArguments.Input(plan.Demuxer),
            "-copyts",
            "-itsoffset",
            $"{OutputClock.ShiftSeconds}",
            .. seekSeconds is { } seek ? ["-ss", $"{seek:0.000}"] : Array.Empty<string>(),
            "-i",
            FfmpegArguments.FileUrl(sourcePath),
        ];

    private static IEnumerable<string> Track(int stream, IEnumerable<string> muxer, string name) =>
        ["-map", $"0:{stream}", "-c", "copy", .. muxer, name];
}
