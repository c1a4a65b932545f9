using System.Threading.Channels;
using Lifecycle.Store.Live;
using Storage.Protocol;
using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Live;

namespace Processing.Worker.Live;

/// <summary>Uploads finished segments and parts, then lists them, so that what is listed always exists.</summary>
internal sealed class SegmentPublisher(
    ObjectStore objects,
    LiveSegments segments,
    FaultPoints faults,
    LiveMetrics metrics,
    TimeProvider time
)
{
    /// <summary>Makes a short segment of the parts that an earlier encoder has left, so that nothing listed is withdrawn.</summary>
    /// <returns>Where the next generation begins, or <see langword="null"/> if this worker no longer holds the session.</returns>
    public async Task<GenerationStart?> CloseOpenSegmentAsync(Generation generation, CancellationToken ct)
    {
        var session = generation.Session;
        var start = await StoreRetry.UntilDoneAsync(within => segments.BeginAsync(session, within), time, ct);
        var parts = await StoreRetry.UntilDoneAsync(within => segments.OpenPartsAsync(session, within), time, ct);
        if (start is null || parts.Count == 0)
        {
            return start;
        }

        var joined = await Task.WhenAll(parts.GroupBy(part => part.Track).Select(JoinAsync));
        SegmentSet set = new(parts[0].Generation, [], joined, start.MediaMilliseconds, start.MediaMilliseconds) { AddsNoMedia = true };
        return await CommitAsync(generation, set, ct) is null ? null : start;

        async Task<LiveSegment> JoinAsync(IGrouping<string, LiveSegmentRow> track)
        {
            var content = await StoreRetry.UntilDoneAsync(within => ReadAsync(track, within), time, ct);
            var key = generation.KeyOf($"{track.Key}-closed-{track.First().Sequence}.m4s");
            return await PutAsync(track.Key, key, content, track.Sum(part => part.Seconds), new(track.First().At), ct);
        }
    }

    /// <param name="sets">Each has one segment or part for each rendition, in the plan's order, then the audio.</param>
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
        List<CutSegment[]> open = [];
        await foreach (var set in sets.ReadAllAsync(ct))
        {
            var (begun, endsSegment) = (time.GetTimestamp(), set[0].EndsSegment);
            open.Add(set);
            var tracks = Task.WhenAll(
                generation.Number is null ? set.Select((cut, i) => PutInitAsync(generation, plan, i, cut.Init, ct)) : []
            );
            var parts = PutAllAsync(plan.IsLowLatency ? [set] : [], $"{index:D5}.{open.Count - 1}");
            var whole = PutAllAsync(endsSegment ? open : [], $"{index:D5}");
            // A worker's own recording must have every segment that is listed.
            await Task.WhenAll(tracks, parts, whole, endsSegment ? recorder.KeptAsync(ct) : Task.CompletedTask);

            var (start, end) = (set.Min(cut => cut.StartMilliseconds), set.Max(cut => cut.EndMilliseconds));
            SegmentSet listed = new(
                generation.Number,
                await tracks,
                await whole,
                origin.MediaMilliseconds + start,
                origin.MediaMilliseconds + end
            )
            {
                Parts = await parts,
                IsIndependent = set.All(cut => cut.IsIndependent),
            };
            if ((generation.Number = await CommitAsync(generation, listed, ct)) is null)
            {
                return false;
            }

            if (endsSegment)
            {
                (index, open) = (index + 1, []);
                metrics.Listed(time.GetElapsedTime(begun));
            }
        }

        return open.Count == 0 || await CloseOpenSegmentAsync(generation, ct) is not null;

        Task<LiveSegment[]> PutAllAsync(List<CutSegment[]> joined, string number) =>
            Task.WhenAll(
                from track in joined.SelectMany(set => set.Index()).GroupBy(each => NameOf(plan, each.Index), each => each.Item)
                let content = track.Aggregate(Array.Empty<byte>(), (before, cut) => [.. before, .. cut.Content.Span])
                let at = origin.Now + TimeSpan.FromSeconds(track.First().StartSeconds)
                select PutAsync(track.Key, generation.KeyOf($"{track.Key}-{number}.m4s"), content, track.Sum(cut => cut.Seconds), at, ct)
            );
    }

    private static string NameOf(LivePlan plan, int track) => plan.Renditions.ElementAtOrDefault(track)?.Name ?? LivePlan.AudioTrack;

    private async Task<int?> CommitAsync(Generation generation, SegmentSet set, CancellationToken ct)
    {
        await faults.PassAsync(FaultPoint.LiveBeforeCommit, ct);
        var number = await StoreRetry.UntilDoneAsync(within => segments.CommitAsync(generation.Session, set, within), time, ct);
        await faults.PassAsync(FaultPoint.LiveAfterCommit, ct);
        return number;
    }

    private async Task<byte[]> ReadAsync(IEnumerable<LiveSegmentRow> parts, CancellationToken ct)
    {
        using MemoryStream content = new();
        foreach (var part in parts)
        {
            await objects.CopyToAsync(part.Object.Key, content, ct); // a lost part must not stop the broadcast
        }

        return content.ToArray();
    }

    private async Task<LiveSegment> PutAsync(
        string track,
        string key,
        byte[] content,
        double seconds,
        DateTimeOffset at,
        CancellationToken ct
    )
    {
        await StoreRetry.PutAsync(objects, key, content, time, ct);
        return new(track, key, content.Length, Checksum.HexOf(content), seconds, at);
    }

    private async Task<LiveTrack> PutInitAsync(Generation generation, LivePlan plan, int track, TrackInit init, CancellationToken ct)
    {
        var (name, rendition) = (NameOf(plan, track), plan.Renditions.ElementAtOrDefault(track));
        var key = generation.KeyOf($"{name}-init.mp4");
        await StoreRetry.PutAsync(objects, key, init.Content.ToArray(), time, ct);
        return new(
            name,
            rendition is null ? "audio" : "video",
            key,
            init.Content.Length,
            Checksum.HexOf(init.Content.Span),
            init.Codecs,
            rendition is null ? LivePlan.AudioBandwidth : plan.Bandwidth(rendition),
            rendition?.Width,
            rendition?.Height,
            rendition is null ? null : plan.RateOf(rendition)
        );
    }
}
