using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Encoders;

/// <summary>Cuts a chunk's rendition that ffmpeg wrote into segments with output times.</summary>
internal static class VideoSegmenter
{
    /// <param name="fragmentedPaths">One file with a fragment for each segment, or the two halves of the only segment.</param>
    /// <param name="decoded">The times of all frames, if only those that change were encoded.</param>
    public static async Task<TrackPart> SplitAsync(
        MediaPlan plan,
        ChunkPlan chunk,
        RenditionPlan rendition,
        IReadOnlyList<string> fragmentedPaths,
        IReadOnlyList<long>? decoded,
        string scratchDir,
        CancellationToken ct
    )
    {
        await using var file = OutputFile.OpenRead(fragmentedPaths[0]);
        var reader = new FragmentReader(file);
        var init = await reader.ReadInitAsync(ct);
        if (init.Timescale != VideoPlan.Timescale)
        {
            throw new InvalidDataException($"The encoder's timescale is {init.Timescale}.");
        }
        var repeater = plan.Video!.RepeatsStills ? new AvcRepeater(init) : null;
        var initFile = await WriteInitAsync(plan, chunk, rendition, VideoInit.Clean((repeater?.Init ?? init).Content), scratchDir, ct);

        var segments = new List<SegmentPart>();
        for (var i = chunk.FirstSegment; i < chunk.FirstSegment + chunk.SegmentCount; i++)
        {
            IReadOnlyList<Sample> samples = await reader.ReadFragmentAsync(ct) ?? throw Missing(plan, i);
            if (fragmentedPaths is [_, var secondHalf])
            {
                samples = [.. samples, .. await ReadHalfAsync(secondHalf, init, ct) ?? throw Missing(plan, i)];
            }
            samples = [.. samples.Select(sample => sample with { Presentation = sample.Presentation - OutputClock.ShiftTicks })];
            samples = repeater?.Fill(samples, StillFrames.LaterTimes(plan.Video, i, samples[0].Presentation, decoded)) ?? samples;
            segments.Add(await WriteAsync(plan, i, rendition, init, samples, scratchDir, ct));
        }
        return await reader.ReadFragmentAsync(ct) is null
            ? new TrackPart(rendition.Name, init.Codecs, init.Timescale, initFile, segments)
            : throw new InvalidDataException("The encoder made more key frames than requested.");
    }

    public static Task<MediaFile> WriteInitAsync(
        MediaPlan plan,
        ChunkPlan? chunk,
        RenditionPlan rendition,
        ReadOnlyMemory<byte> content,
        string scratchDir,
        CancellationToken ct
    )
    {
        var name = $"video/{rendition.Name}/init{(chunk is null ? "" : $"-{chunk.Index:D5}")}.mp4";
        return MediaFile.WriteAsync(scratchDir, name, TrackInit.Parse(content).Delayed(plan.Video!.Delay ?? 0).Content, "video/mp4", ct);
    }

    /// <returns><see langword="null"/> if it has no picture, or cannot be decoded with the first half's initialization segment.</returns>
    private static async Task<IReadOnlyList<Sample>?> ReadHalfAsync(string path, TrackInit first, CancellationToken ct)
    {
        await using var file = OutputFile.OpenRead(path);
        var reader = new FragmentReader(file);
        var init = await reader.ReadInitAsync(ct);
        return VideoInit.Clean(init.Content).SequenceEqual(VideoInit.Clean(first.Content)) ? await reader.ReadFragmentAsync(ct) : null;
    }

    /// <param name="shown">The segment's samples in decode order, with output times.</param>
    public static async Task<SegmentPart> WriteAsync(
        MediaPlan plan,
        int index,
        RenditionPlan rendition,
        TrackInit init,
        IReadOnlyList<Sample> shown,
        string scratchDir,
        CancellationToken ct
    )
    {
        var start = plan.Video!.Segments[index].Start;
        var end = plan.Video.EndOf(index);
        // The key frame starts with the segment, even if earlier frames could not be decoded.
        var first = index == 0 ? start : shown[0].Presentation;
        shown = [shown[0] with { Presentation = start }, .. shown.Skip(1)];
        if (first < start || first >= end || shown.Max(sample => sample.Presentation) >= end)
        {
            throw Missing(plan, index);
        }
        if (!shown[0].IsSync)
        {
            throw new InvalidDataException($"Segment {index} does not start with a key frame.");
        }

        var part = await WriteAsync(rendition.Name, index, init.Delayed(plan.Video.Delay ?? 0), shown, end, scratchDir, ct);
        return part with { FirstPresented = first };
    }

    /// <param name="init">With the track's delay.</param>
    /// <param name="shown">In decode order, with output times. The first one starts the segment.</param>
    public static async Task<SegmentPart> WriteAsync(
        string track,
        int index,
        TrackInit init,
        IReadOnlyList<Sample> shown,
        long end,
        string scratchDir,
        CancellationToken ct
    )
    {
        var (start, delay) = (shown[0].Presentation, init.Delay);
        List<Sample> delayed = [.. shown.Select(sample => sample with { Presentation = sample.Presentation + delay })];
        var decode = DecodeTimes.Assign([.. delayed.Select(sample => sample.Presentation)], start, end + delay);
        var (content, keyFrameEnd) = SegmentWriter.Write(init.TrackId, (uint)index + 1, delayed, decode, end);
        var file = await MediaFile.WriteAsync(scratchDir, $"video/{track}/{index:D5}.m4s", content, "video/mp4", ct);
        return new SegmentPart(file, start, end - start, shown.Count, start, MaxGap(shown, end), keyFrameEnd)
        {
            Misfit = DecodeTimes.Misfit(FragmentReader.Entries(content), start + delay, end + delay),
        };
    }

    /// <summary>Returns the largest distance between neighbouring pictures, or from the last one to the segment's end.</summary>
    public static long MaxGap(IEnumerable<Sample> shown, long end)
    {
        var times = shown.Select(sample => sample.Presentation).Order().Append(end).ToArray();
        return times.Zip(times.Skip(1), (first, second) => second - first).Max();
    }

    private static MediaUnusableException Missing(MediaPlan plan, int index) =>
        new(
            $"The media is damaged: no picture could be decoded between {Seconds(plan.Video!.Segments[index].Start)} s and "
                + $"{Seconds(plan.Video.EndOf(index))} s."
        );

    private static string Seconds(long ticks) => OutputClock.SecondsOfTicks(ticks)[..^4];
}
