using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Copying;

/// <summary>Copies a source's picture and sound into one file each, in the format of the chunk and audio tasks.</summary>
internal static class CopyArguments
{
    public const string Picture = "picture.mp4";
    public const string Sound = "sound.mp4";

    public static IReadOnlyList<string> Build(MediaPlan plan, string sourcePath) =>
        [
            // A shift of whole seconds is exact in every time base. The origin is subtracted later, in ticks.
            .. FfmpegArguments.Quiet,
            .. FfmpegArguments.Input(plan.Demuxer),
            "-copyts",
            "-itsoffset",
            $"{OutputClock.ShiftSeconds}",
            "-i",
            FfmpegArguments.FileUrl(sourcePath),
            .. Track(plan.Video!.StreamIndex, ["-video_track_timescale", $"{VideoPlan.Timescale}", .. ChunkArguments.Muxer], Picture),
            .. plan.Audio.SelectMany(track => Track(track.StreamIndex, AudioArguments.FragmentedMuxer, Sound)),
        ];

    private static IEnumerable<string> Track(int stream, IEnumerable<string> muxer, string name) =>
        ["-map", $"0:{stream}", "-c", "copy", .. muxer, name];
}
