using VideoPlatform.Media.Boxes;

namespace VideoPlatform.Media.Planning;

/// <summary>
/// Finds the bytes of an MP4 that each chunk reads. They always hold its own frames and all that these can depend on. The margins are for
/// what ffmpeg reads besides: if they are too small, it reports errors, and the chunk is repeated with the whole file.
/// </summary>
internal static class ChunkRanges
{
    /// <summary>Frames that ffmpeg decodes before it notices a chunk's end: up to 16 for reordering, and those in its queues.</summary>
    private const int ReadAhead = 48;

    /// <param name="startSeconds">The container's start time, from which seek positions count.</param>
    public static IReadOnlyList<ChunkExtent> Of(SampleTable video, MediaPlan plan, double startSeconds)
    {
        var earliest = EarliestFrom(video);
        var keys = Array.ConvertAll(video.SyncSamples, video.SecondsOf);
        var tolerance = SeeksExactly(video) ? 0 : Mp4Index.SeekToleranceSeconds;
        return [.. plan.Chunks.Select(chunk => new ChunkExtent(StartOf(chunk), EndOf(chunk)))];

        long StartOf(ChunkPlan chunk) =>
            (chunk.FirstSegment > 0 || plan.Settings.Trims) && chunk.SeekSeconds is { } seek
                ? video.Offsets[video.SyncSamples[Math.Max(0, CountUntil(keys, startSeconds + seek - tolerance) - 1)]]
                : 0;

        long EndOf(ChunkPlan chunk)
        {
            var end = VideoPlan.SecondsOf(plan.OriginTicks + plan.Video!.EndOf(chunk.FirstSegment + chunk.SegmentCount - 1));
            return video.EndOf(CountUntil(earliest, end) + ReadAhead + plan.Settings.Threads);
        }
    }

    /// <summary>Returns for each sample the earliest time of it and all later ones. Unlike the times, these never decrease.</summary>
    private static double[] EarliestFrom(SampleTable video)
    {
        var earliest = new double[video.Count];
        var min = double.MaxValue;
        for (var sample = video.Count - 1; sample >= 0; sample--)
        {
            earliest[sample] = min = Math.Min(min, video.SecondsOf(sample));
        }
        return earliest;
    }

    /// <summary>The demuxer seeks by decode times, and assumes that every key frame is shown as long after its own as the first.</summary>
    private static bool SeeksExactly(SampleTable video)
    {
        var (decoded, sample) = (video.Times[0], 0);
        foreach (var key in video.SyncSamples)
        {
            for (; sample < key; sample++)
            {
                decoded += video.Durations[sample];
            }
            if (video.Times[key] != decoded)
            {
                return false;
            }
        }
        return true;
    }

    private static int CountUntil(double[] times, double end) =>
        Array.BinarySearch(times, end) is var found && found < 0 ? ~found : found + 1;
}
