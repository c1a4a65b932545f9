using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Ffmpeg;
using VideoPlatform.Media.Planning;

namespace VideoPlatform.Media.Copying;

/// <summary>Cuts a copied picture into the plan's segments. Checks every sample, because the index does not show everything.</summary>
internal static class CopiedVideo
{
    /// <summary>Limit for the initialization segment, which is part of every chunk. Parameter sets have a few dozen bytes.</summary>
    private const int MaxInitBytes = 4096;

    /// <exception cref="InvalidDataException">The copy does not match the plan.</exception>
    public static async Task<ChunkResult> SplitAsync(
        MediaPlan plan,
        FrameTimes frames,
        string fragmentedPath,
        string scratchDir,
        CancellationToken ct
    )
    {
        await using var file = OutputFile.OpenRead(fragmentedPath);
        var reader = new FragmentReader(file);
        var init = await reader.ReadInitAsync(ct);
        var configuration = AvcConfiguration.Parse(init);
        if (init.Timescale != VideoPlan.Timescale || init.Content.Length > MaxInitBytes)
        {
            throw new InvalidDataException("The copy's initialization segment has an unexpected timescale or size.");
        }

        var rendition = plan.Video!.Renditions[0];
        var initFile = await VideoSegmenter.WriteInitAsync(plan, chunk: null, rendition, init.Content, scratchDir, ct);
        var segments = new List<SegmentPart>();
        var firstFrame = 0;
        foreach (var (i, segment) in plan.Video.Segments.Index())
        {
            var samples = await ReadAsync(reader, configuration, plan, segment, ct);
            if (
                !samples
                    .Select(sample => sample.Presentation + plan.OriginTicks)
                    .Order()
                    .SequenceEqual(frames.Ticks.Skip(firstFrame).Take(segment.Frames))
            )
            {
                throw new InvalidDataException($"The copy's pictures of segment {i} have other times than the source's.");
            }
            segments.Add(await VideoSegmenter.WriteAsync(plan, i, rendition, init, samples, scratchDir, ct));
            firstFrame += segment.Frames;
        }
        return await reader.ReadFragmentAsync(ct) is null
            ? new()
            {
                Index = 0,
                Renditions = [new(rendition.Name, init.Codecs, init.Timescale, initFile, segments)],
                Frames = firstFrame,
                DecoderMessages = "",
            }
            : throw new InvalidDataException("The copy has more pictures than the source.");
    }

    /// <summary>Marks only the first sample as a sync sample, as in encoded segments.</summary>
    private static async Task<List<Sample>> ReadAsync(
        FragmentReader reader,
        AvcConfiguration configuration,
        MediaPlan plan,
        SegmentPlan segment,
        CancellationToken ct
    )
    {
        var samples = new List<Sample>(segment.Frames);
        while (samples.Count < segment.Frames)
        {
            foreach (
                var sample in await reader.ReadFragmentAsync(ct)
                    ?? throw new InvalidDataException("The copy has fewer pictures than the source.")
            )
            {
                if (!configuration.IsIdr(sample.Data.Span) && samples.Count == 0)
                {
                    throw new InvalidDataException("A segment does not begin with an IDR picture.");
                }
                samples.Add(
                    sample with
                    {
                        Presentation = sample.Presentation - OutputClock.ShiftTicks - plan.OriginTicks,
                        IsSync = samples.Count == 0,
                    }
                );
            }
        }
        return samples.Count == segment.Frames
            ? samples
            : throw new InvalidDataException("The copy has no key frame where the source has one.");
    }
}
