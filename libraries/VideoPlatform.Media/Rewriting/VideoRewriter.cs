using Lifecycle.Contracts.Media;
using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Planning;

namespace VideoPlatform.Media.Rewriting;

/// <summary>A rendition whose cuts are encoded. All its other frames only need new times.</summary>
/// <param name="Origin">The time in the old segments that becomes 0.</param>
/// <param name="Cuts">What remains of the old segments that a cut divides, by their index.</param>
internal sealed record VideoRewriter(RewriteRun Run, TrackExcerpt Excerpt, TrackInit Init, long Origin, Dictionary<int, List<Sample>> Cuts)
{
    /// <exception cref="InvalidDataException">New frames cannot be joined with this rendition's.</exception>
    public static async Task<VideoRewriter> PrepareAsync(
        RewriteRun run,
        TrackExcerpt excerpt,
        VideoTiming timing,
        CutEncoder encoder,
        CancellationToken ct
    )
    {
        excerpt = excerpt with { End = Math.Min(excerpt.End, timing.End) };
        var track = (VideoRendition)excerpt.Track;
        var init = TrackInit.Parse(await run.ReadAsync(track.Init, ct));
        var origin = init.Delay + excerpt.Start;
        if (timing.DeclaredRate is { } rate && CutEncoder.IsH264(track))
        {
            string[] options = ["-c", "copy", "-frames:v", "1", "-bsf:v", ChunkArguments.Metadata + ChunkArguments.TickRate(rate)];
            var (declaring, _) = await run.ConvertAsync(init, track.Segments[0], options, ct);
            init = (AvcParameterSets.Of(init) with { Sequence = AvcParameterSets.Of(declaring).Sequence }).WriteTo(init);
        }

        Dictionary<int, List<Sample>> cuts = [];
        foreach (var index in new[] { excerpt.Groups[0][0], excerpt.Groups[^1][^1] }.Distinct())
        {
            long[] times = [.. (await run.ReadAsync(track.Segments[index], origin, ct)).Select(each => each.Presentation).Order()];
            var kept = new FrameTimes(times, 0, 0)
                .Within(excerpt.Start > 0 ? 0 : long.MinValue, excerpt.IsEndCut ? excerpt.End - excerpt.Start : long.MaxValue)
                .Ticks;
            if (kept.Length < times.Length)
            {
                (init, var frames) = await encoder.EncodeAsync(track, init, index, Array.IndexOf(times, kept[0]), kept.Length, ct);
                cuts[index] = [.. frames.Zip(kept, (frame, time) => frame with { Presentation = time })];
            }
        }

        return new(run, excerpt, init.Delayed(timing.Delay), origin, cuts);
    }

    public Task<TrackPart> WriteAsync(CancellationToken ct) =>
        Run.StoreTrackAsync(Excerpt.Track, Init, Excerpt.Groups.Count, WriteSegmentAsync, ct);

    private async Task<SegmentPart> WriteSegmentAsync(int group, CancellationToken ct)
    {
        List<Sample> samples = [];
        foreach (var index in Excerpt.Groups[group])
        {
            samples.AddRange(Cuts.GetValueOrDefault(index) ?? await Run.ReadAsync(Excerpt.Track.Segments[index], Origin, ct));
        }

        samples[0] = samples[0] with { Presentation = Excerpt.StartOf(group) };
        return await VideoSegmenter.WriteAsync(Excerpt.Track.Name, group, Init, samples, Excerpt.StartOf(group + 1), Run.ScratchDir, ct);
    }
}
