using Lifecycle.Contracts.Media;
using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Encoders;

namespace VideoPlatform.Media.Rewriting;

/// <summary>A rendition whose frames at cuts are encoded as its segments are written. All others only need new times.</summary>
internal sealed record VideoRewriter(RewriteRun Run, TrackExcerpt Excerpt, CutEncoder Encoder, TrackInit Init, int OldDelay)
{
    /// <summary>The frames that have shown that a join is possible, and where they are in the old track.</summary>
    private (int Index, int First, List<Sample> Frames)? Trial { get; init; }

    private VideoRendition Track => (VideoRendition)Excerpt.Track;

    /// <summary>Encodes the first cut, because that decides the initialization segment.</summary>
    /// <exception cref="InvalidDataException">New frames cannot be joined with this rendition's.</exception>
    public static async Task<VideoRewriter> PrepareAsync(
        RewriteRun run,
        TrackExcerpt excerpt,
        VideoTiming timing,
        CutEncoder encoder,
        CancellationToken ct
    )
    {
        var track = (VideoRendition)excerpt.Track;
        var init = TrackInit.Parse(await run.ReadAsync(track.Init, ct));
        var oldDelay = init.Delay;
        if (timing.DeclaredRate is { } rate && CutEncoder.IsH264(track))
        {
            string[] options = ["-c", "copy", "-frames:v", "1", "-bsf:v", ChunkArguments.Metadata + ChunkArguments.TickRate(rate)];
            var (declaring, _) = await run.ConvertAsync(init, track.Segments[0], options, ct);
            init = (AvcParameterSets.Of(init) with { Sequence = AvcParameterSets.Of(declaring).Sequence }).WriteTo(init);
        }

        var parts = Enumerable.Range(0, excerpt.Starts.Count).SelectMany(excerpt.PiecesOf).GroupBy(each => each.Part);
        foreach (var (part, index) in parts.SelectMany(pieces => new[] { pieces.First(), pieces.Last() }.Distinct()))
        {
            var piece = await SegmentPiece.ReadAsync(run, excerpt, part, index, oldDelay, ct);
            if (Array.Find(piece.Encoded, each => each.Count > 0) is (var first, > 0 and var count))
            {
                var (joined, frames) = await encoder.EncodeAsync(track, init, index, first, count, ct);
                return new(run, excerpt, encoder, joined.Delayed(timing.Delay), oldDelay) { Trial = (index, first, [.. frames]) };
            }
        }

        return new(run, excerpt, encoder, init.Delayed(timing.Delay), oldDelay);
    }

    public Task<TrackPart> WriteAsync(CancellationToken ct) =>
        Run.StoreTrackAsync(Track, Init, Excerpt.Starts.Count, WriteSegmentAsync, ct);

    private async Task<SegmentPart> WriteSegmentAsync(int segment, CancellationToken ct)
    {
        List<Sample> samples = [];
        ExcerptPart? previous = null;
        foreach (var (part, index) in Excerpt.PiecesOf(segment))
        {
            var (piece, at) = (await SegmentPiece.ReadAsync(Run, Excerpt, part, index, OldDelay, ct), samples.Count);
            samples.AddRange(await EncodeAsync(piece, index, piece.Encoded[0], ct));
            samples.AddRange(piece.Samples[piece.Reused..piece.Lost]);
            samples.AddRange(await EncodeAsync(piece, index, piece.Encoded[1], ct));
            if (part != previous)
            {
                var start = Math.Max(Excerpt.StartOf(segment), part.Start - part.Skipped);
                samples[at] = samples[at] with { Presentation = start, IsSync = true };
            }

            previous = part;
        }

        return samples.Count > 0
            ? await VideoSegmenter.WriteAsync(Track.Name, segment, Init, samples, Excerpt.StartOf(segment + 1), Run.ScratchDir, ct)
            : throw new InvalidDataException($"Segment {segment} of {Track.Name} has no frame.");
    }

    private async Task<IEnumerable<Sample>> EncodeAsync(SegmentPiece piece, int index, (int First, int Count) run, CancellationToken ct)
    {
        var frames =
            run.Count == 0 ? []
            : Trial is var (tried, first, known) && (tried, first, known.Count) == (index, run.First, run.Count) ? known
            : (await Encoder.EncodeAsync(Track, Init, index, run.First, run.Count, ct)).Frames;
        return frames.Select((frame, at) => frame with { Presentation = piece.Times[run.First + at] });
    }
}
