using Lifecycle.Contracts.Media;
using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Planning;

namespace VideoPlatform.Media.Rewriting;

/// <summary>How the renditions of a rewritten version are timed (ADR 63). Times are ticks.</summary>
/// <param name="DeclaredRate">The frame rate for the bitstream, or <see langword="null"/> if that has the right one.</param>
/// <param name="End">Where the video ends at the latest, in the old version.</param>
internal sealed record VideoTiming(int Delay, double? DeclaredRate, long End)
{
    /// <summary>Of a frame, and of the delay. It is above the limit for new encodings, which can do without B-frames instead.</summary>
    private const int MaxTicks = VideoPlan.Timescale / 2;

    /// <summary>Keeps a version's timing. For one of an earlier release, it reads the times of all frames.</summary>
    /// <exception cref="InvalidDataException">The frames are so far apart that browsers need repeats between them.</exception>
    public static async Task<VideoTiming> OfAsync(Catalogue old, RewriteRun run, CancellationToken ct)
    {
        // Releases differ in how long they hold the last frame, and an optimised version can have renditions of two.
        var end = old.Tracks.OfType<VideoRendition>().Min(each => (long?)TrackExcerpt.EndOf(each.Segments[^1])) ?? 0;
        if (old.Video.All(each => each.Delay is not null))
        {
            return new(old.Video.Max(each => each.Delay) ?? 0, null, end);
        }

        // All renditions have the same times, and only the top one can be a copy, with a deeper order of frames.
        var top = old.Video[0];
        var init = TrackInit.Parse(await run.ReadAsync(top.Init, ct));
        var allowed = RepeatedFrames.MaxGapAt(top.FrameRate);
        var segments = await RewriteRun.MapAsync(top.Segments.Count, MeasureAsync, ct);
        var (delay, gap) = (segments.Max(each => each.Delay), segments.Max(each => each.Gap));
        return Math.Max(delay, gap) <= MaxTicks
            ? new((int)delay, gap <= allowed ? top.FrameRate : (double)VideoPlan.Timescale / gap, segments[^1].End)
            : throw new InvalidDataException($"Frames are up to {VideoPlan.SecondsOf(gap):0.00} s apart.");

        async Task<(long Delay, long Gap, long End)> MeasureAsync(int index, CancellationToken stop)
        {
            var segment = top.Segments[index];
            var entries = FragmentReader.Entries(await run.Files.ReadAsync(segment.Object, segment.KeyFrameBytes, stop));
            long[] decoded = [segment.Start, .. entries.Skip(1).Select(each => each.Decode + each.Composition - init.Delay)];
            long[] shown = [.. decoded.Order(), Math.Min(end, TrackExcerpt.EndOf(segment))];
            if (
                index == top.Segments.Count - 1
                && shown[^1] - shown[^2] is var held
                && held > allowed
                && held <= FrameTimes.MaxSoundAloneTicks
            )
            {
                shown[^1] = shown[^2] + RepeatedFrames.TicksOf(top.FrameRate); // the last frame was held for the audio
            }

            // The longest frames can be those that wait for a B-frame. The key frame never does.
            var durations = shown.Zip(shown.Skip(1), (time, next) => next - time).ToList();
            var depth = Math.Max(
                EncoderProfile.ReorderDepth,
                decoded.Select((time, at) => decoded.Take(at).Count(other => other > time)).Max()
            );
            return (durations.Skip(1).OrderDescending().Take(depth).Sum(), durations.Max(), shown[^1]);
        }
    }
}
