using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Copying;

/// <summary>Cuts a chunk's copied frames into the segments of the top rendition. Only slices and parameter sets reach viewers.</summary>
internal static class CopiedRendition
{
    /// <summary>Level 5.2, the limit of hardware decoders.</summary>
    private const int MaxLevel = 52;

    /// <param name="fragmentedPath">Has a fragment for each GOP. It can begin before the chunk and end after it.</param>
    /// <returns>The segments, and the times of their frames.</returns>
    /// <exception cref="InvalidDataException">The frames must be encoded.</exception>
    public static async Task<(TrackPart Part, List<long> Ticks)> SplitAsync(
        MediaPlan plan,
        ChunkPlan chunk,
        string fragmentedPath,
        string scratchDir,
        CancellationToken ct
    )
    {
        var rendition = plan.Video!.Renditions[0];
        await using var file = OutputFile.OpenRead(fragmentedPath);
        var reader = new FragmentReader(file);
        var init = await reader.ReadInitAsync(ct);
        var configuration = AvcConfiguration.Parse(init);
        var (level, width, height) = SequenceParameters.Parse(configuration.SequenceSet.Span);
        Ensure(init.Timescale == VideoPlan.Timescale && level <= MaxLevel, "The level or the timescale is not supported.");
        Ensure(
            Math.Max(width - rendition.Width, height - rendition.Height) < SequenceParameters.MacroblockSize,
            "A copy would contain what was cropped off."
        );

        List<SegmentPart> segments = [];
        List<long> ticks = [];
        foreach (var index in Enumerable.Range(chunk.FirstSegment, chunk.SegmentCount))
        {
            var samples = await ReadAsync(reader, configuration, plan, index, ct);
            segments.Add(await VideoSegmenter.WriteAsync(plan, index, rendition, init, samples, scratchDir, ct));
            ticks.AddRange([segments[^1].FirstPresented, .. samples.Skip(1).Select(sample => sample.Presentation).Order()]);
        }
        var initFile = await VideoSegmenter.WriteInitAsync(
            plan,
            chunk,
            rendition,
            VideoInit.Clean(init.Content, isCopy: true),
            scratchDir,
            ct
        );
        return (new(rendition.Name, init.Codecs, init.Timescale, initFile, segments) { IsCopied = true }, ticks);
    }

    private static async Task<List<Sample>> ReadAsync(
        FragmentReader reader,
        AvcConfiguration configuration,
        MediaPlan plan,
        int index,
        CancellationToken ct
    )
    {
        var (segment, shift) = (plan.Video!.Segments[index], OutputClock.ShiftTicks + plan.OriginTicks);
        List<Sample> samples = [];
        while (samples.Count < segment.Frames)
        {
            var gop = await reader.ReadFragmentAsync(ct) ?? throw new InvalidDataException("The copy has fewer frames than planned.");
            foreach (var sample in gop.SkipWhile(each => each.Presentation - shift < segment.Start).Take(segment.Frames - samples.Count))
            {
                var slices = configuration.SlicesOf(sample.Data.Span);
                Ensure(configuration.IsIdr(slices) || samples.Count > 0, "A segment does not begin with an IDR frame.");
                samples.Add(new(sample.Presentation - shift, sample.Duration, IsSync: samples.Count == 0, slices));
            }
        }
        return samples;
    }

    private static void Ensure(bool holds, string fault)
    {
        if (!holds)
        {
            throw new InvalidDataException(fault);
        }
    }
}
