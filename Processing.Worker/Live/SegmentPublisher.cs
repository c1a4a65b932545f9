using System.Threading.Channels;
using Lifecycle.Store.Live;
using Storage.Protocol;
using VideoPlatform.Media.Live;

namespace Processing.Worker.Live;

/// <summary>Uploads finished sets of segments, then lists them, so that a listed segment always exists.</summary>
internal sealed class SegmentPublisher(
    ObjectStore objects,
    LiveSegments segments,
    FaultPoints faults,
    LiveMetrics metrics,
    TimeProvider time
)
{
    /// <summary>Reads where the generation begins, which is after the end of the previous one.</summary>
    /// <param name="firstAt">When its first sample arrived, as a timestamp of the time provider.</param>
    /// <returns><see langword="null"/> if this worker no longer holds the session.</returns>
    public async Task<GenerationStart?> StartAsync(Generation generation, long firstAt, CancellationToken ct) =>
        await StoreRetry.UntilDoneAsync(within => segments.BeginAsync(generation.Session, within), time, ct) is { } start
            ? start with
            {
                Now = start.Now - time.GetElapsedTime(firstAt),
            }
            : null;

    /// <returns>False if this worker no longer holds the session.</returns>
    public async Task<bool> PublishAllAsync(
        Generation generation,
        LivePlan plan,
        GenerationStart origin,
        ChannelReader<CutSegment[]> sets,
        InputRecorder recorder,
        CancellationToken ct
    )
    {
        var index = 0;
        await foreach (var set in sets.ReadAllAsync(ct))
        {
            await recorder.KeptAsync(ct); // so that the recording has everything that is listed
            if (!await PublishAsync(generation, plan, origin, set, index++, ct))
            {
                return false;
            }
        }

        return true;
    }

    /// <param name="set">One segment for each rendition, in the plan's order, then the audio.</param>
    /// <param name="index">Index of the set within the generation.</param>
    private async Task<bool> PublishAsync(
        Generation generation,
        LivePlan plan,
        GenerationStart origin,
        CutSegment[] set,
        int index,
        CancellationToken ct
    )
    {
        var begun = time.GetTimestamp();
        List<(string Key, ReadOnlyMemory<byte> Content)> puts = [];
        List<LiveTrack> tracks = [];
        List<LiveSegment> listed = [];
        foreach (var (i, segment) in set.Index())
        {
            var rendition = i < plan.Renditions.Count ? plan.Renditions[i] : null;
            var name = rendition?.Name ?? LivePlan.AudioTrack;
            var key = generation.KeyOf($"{name}-{index:D5}.m4s");
            puts.Add((key, segment.Content));
            listed.Add(
                new(
                    name,
                    key,
                    segment.Content.Length,
                    Checksum.HexOf(segment.Content.Span),
                    segment.Seconds,
                    origin.Now + TimeSpan.FromSeconds(segment.StartSeconds)
                )
            );
            if (index == 0)
            {
                var (initKey, init) = (generation.KeyOf($"{name}-init.mp4"), segment.Init.Content);
                puts.Add((initKey, init));
                tracks.Add(
                    new(
                        name,
                        rendition is null ? "audio" : "video",
                        initKey,
                        init.Length,
                        Checksum.HexOf(init.Span),
                        segment.Init.Codecs,
                        rendition is null ? LivePlan.AudioBandwidth : plan.Bandwidth(rendition),
                        rendition?.Width,
                        rendition?.Height,
                        rendition is null ? null : plan.Rate.PerSecond
                    )
                );
            }
        }

        await Parallel.ForEachAsync(
            puts,
            new ParallelOptions { MaxDegreeOfParallelism = puts.Count, CancellationToken = ct },
            async (put, stop) => await StoreRetry.PutAsync(objects, put.Key, put.Content.ToArray(), time, stop)
        );

        await faults.PassAsync(FaultPoint.LiveBeforeCommit, ct);
        var (start, end) = (
            origin.MediaMilliseconds + set.Min(segment => segment.StartMilliseconds),
            origin.MediaMilliseconds + set.Max(segment => segment.EndMilliseconds)
        );
        int? number = generation.Number.IsCompletedSuccessfully ? await generation.Number : null;
        var committed = await StoreRetry.UntilDoneAsync(
            within => segments.CommitAsync(generation.Session, new(number, tracks, listed, start, end), within),
            time,
            ct
        );
        await faults.PassAsync(FaultPoint.LiveAfterCommit, ct);
        if (committed is not { } given)
        {
            return false;
        }

        generation.Numbered(given);
        metrics.Listed(time.GetElapsedTime(begun));
        return true;
    }
}
