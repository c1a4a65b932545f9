using System.Text;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media;

/// <summary>The chunk task: decodes the frames of its segments once and encodes its renditions.</summary>
public sealed partial class ChunkEncoder(FfmpegRunner ffmpeg)
{
    private const int MaxMessageChars = 2000;
    private const long HoleTicks = VideoPlan.Timescale / 2;

    /// <inheritdoc cref="AudioEncoder.EncodeAsync"/>
    public async Task<ChunkResult> EncodeAsync(
        MediaPlan plan,
        int chunkIndex,
        SourceFile source,
        string scratchDir,
        IProgress<double>? progress,
        CancellationToken ct
    )
    {
        // A plan of an earlier release can also have its last segment in halves.
        var chunk = chunkIndex == 0 && plan.HasOpening ? plan.Chunks[0] : plan.Chunks[chunkIndex] with { SecondHalf = null };
        var path = source.Path;
        await source.FetchAsync(plan.Layout?.RangesOf(chunk) ?? [(0, source.Bytes)], ct);
        if (plan.For(chunk).CopiesTop && await TryCopyAsync(plan, chunk, source, scratchDir, progress, ct) is { } copied)
        {
            return copied;
        }

        plan = plan.WithoutCopy();
        if (!source.IsComplete && await TryQuickWaysAsync(isPartial: true) is { } early)
        {
            return early;
        }

        await source.FetchAllAsync(ct);
        if (chunk.SecondHalf is not null && await TryQuickWaysAsync(isPartial: false) is { } halved)
        {
            return halved;
        }

        // Frames are missing if the source's index is inexact or the media is damaged. Reading from further back helps only against the
        // first. The last attempt fills holes.
        (double? Seek, bool CoversHoles)[] ways = chunk.SeekSeconds is null
            ? [(null, false), (null, true)]
            : [(chunk.SeekSeconds, false), (chunk.SafeSeekSeconds, false), (chunk.SafeSeekSeconds, true)];
        foreach (var (way, next) in ways.Zip(ways.Skip(1)))
        {
            try
            {
                var result = await TryAsync(way.Seek, way.CoversHoles);
                if (result.Frames == chunk.Frames || (next.CoversHoles && !HasHoles(plan, result)))
                {
                    return result;
                }
            }
            catch (MediaFailureException failure) when (failure.Failure.IsPermanent)
            {
                // Try the next way.
            }
        }

        return await TryAsync(ways[^1].Seek, ways[^1].CoversHoles);

        // Bytes that were not fetched look like damage, and only one process can fill holes across the middle of a segment.
        async Task<ChunkResult?> TryQuickWaysAsync(bool isPartial)
        {
            foreach (var processes in QuickWays(plan, chunk, path))
            {
                try
                {
                    var result = await RunAsync(plan, chunk, processes, path, scratchDir, progress, ct);
                    if (result.Frames == chunk.Frames && (!isPartial || result.DecoderMessages == ""))
                    {
                        return result;
                    }
                }
                catch (MediaFailureException)
                {
                    // The last way reports a fault that remains. Memory, for example, may suffice for one process but not for two.
                }
            }
            return null;
        }

        async Task<ChunkResult> TryAsync(double? seekSeconds, bool coversHoles)
        {
            var asked = chunk;
            while (true)
            {
                try
                {
                    var arguments = ChunkArguments.Build(plan, asked, path, seekSeconds, coversHoles);
                    return await RunAsync(plan, asked, [arguments], path, scratchDir, progress, ct) with { HasHoles = coversHoles };
                }
                catch (MediaFailureException failure) when (FfmpegFailures.HasEmptyOutput(failure.Failure) && HasImages(asked))
                {
                    // The frame of the poster, or those of all tiles, could not be decoded.
                    asked = asked.PosterTick is null ? asked with { TileTicks = [] } : asked with { PosterTick = null };
                }
            }
        }
    }

    private static bool HasImages(ChunkPlan chunk) => chunk.PosterTick is not null || chunk.TileTicks.Count > 0;

    /// <summary>Returns the ways that suffice for undamaged media, each as the arguments of its processes.</summary>
    private static IEnumerable<IReadOnlyList<string>[]> QuickWays(MediaPlan plan, ChunkPlan chunk, string path)
    {
        if (chunk.SecondHalf is not { } half)
        {
            return
            [
                [ChunkArguments.Build(plan, chunk, path, chunk.SeekSeconds, coversHoles: false)],
            ];
        }

        // A decoder that starts within an open group of pictures reports errors.
        HalfPlan[] halves = [half, half with { SeekSeconds = chunk.SeekSeconds }];
        return halves.Distinct().Select(each => ChunkArguments.Halves(plan, chunk, each, path));
    }

    /// <param name="processes">The arguments of one ffmpeg, or of the two that encode a half each.</param>
    private async Task<ChunkResult> RunAsync(
        MediaPlan plan,
        ChunkPlan chunk,
        IReadOnlyList<string>[] processes,
        string sourcePath,
        string scratchDir,
        IProgress<double>? progress,
        CancellationToken ct
    )
    {
        List<string> workDirs = [];
        try
        {
            workDirs.AddRange(processes.Select(_ => FfmpegRunner.CreateWorkDir(scratchDir)));
            await Task.WhenAll(workDirs.Select(workDir => ColourFilters.PrepareAsync(plan.Video!.Picture, workDir, ct)));
            var messages = await Task.WhenAll(processes.Select(RunOneAsync));
            return await ReadAsync(plan, chunk, workDirs, scratchDir, string.Concat(messages), copied: null, ct);
        }
        finally
        {
            workDirs.ForEach(workDir => Directory.Delete(workDir, recursive: true));
        }

        Task<string> RunOneAsync(IReadOnlyList<string> arguments, int i) =>
            RunFfmpegAsync(
                FfmpegCommand.Of(plan.Settings, arguments, workDirs[i], sourcePath) with
                {
                    OnLine = new FfmpegProgress("frame", (double)chunk.Frames / processes.Length, 0, i == 0 ? progress : null).Accept,
                },
                ct
            );
    }

    private async Task<string> RunFfmpegAsync(FfmpegCommand command, CancellationToken ct)
    {
        var apart = ChunkArguments.WithImagesApart(command.Arguments);
        if (
            apart.Count > command.Arguments.Count
            && (ffmpeg.Build ?? await FfmpegBuild.ReadAsync(ffmpeg, command.WorkDir, ct)).HoldsBackFrames
        )
        {
            try
            {
                return await ffmpeg.RunAsync(command with { Arguments = apart }, ct);
            }
            catch (MediaFailureException failure) when (failure.Failure.Category is FailureCategory.Crash)
            {
                // 7.1 crashes if no frame passes from one graph to the next. A single graph then has none to hold back.
            }
        }
        return await ffmpeg.RunAsync(command, ct);
    }

    /// <summary>
    /// Checks for pictures that last too long and for segments that start without one. Both stop players. Short holes stay where the source
    /// would restart the filters that fill them.
    /// </summary>
    private static bool HasHoles(MediaPlan plan, ChunkResult result)
    {
        var allowed = Math.Max(plan.Video!.MaxFrameGap, plan.Video.RepeatTicks is null ? HoleTicks : 0);
        return result.Renditions[0].Segments.Any(segment => Math.Max(segment.MaxGap, segment.FirstPresented - segment.Start) > allowed);
    }

    /// <summary>Cuts ffmpeg's output into the result's files.</summary>
    private static async Task<ChunkResult> ReadAsync(
        MediaPlan plan,
        ChunkPlan chunk,
        List<string> workDirs,
        string scratchDir,
        string messages,
        TrackPart? copied,
        CancellationToken ct
    )
    {
        List<TrackPart> parts = copied is null ? [] : [copied];
        var decoded = plan.Video!.RepeatsStills ? await DecodedTicksAsync(workDirs[0], ct) : null;
        foreach (var rendition in plan.For(chunk).Video!.Renditions.Where(each => !each.IsCopied))
        {
            var encoded = workDirs.ConvertAll(workDir => Path.Combine(workDir, ChunkArguments.OutputName(rendition)));
            parts.Add(await VideoSegmenter.SplitAsync(plan, chunk, rendition, encoded, decoded, scratchDir, ct));
        }

        EnsureAligned(parts);
        var tiles = await OutputFile.ReadAsync(Path.Combine(workDirs[0], ChunkArguments.TilesName), ct);
        var poster = await OutputFile.ReadAsync(Path.Combine(workDirs[0], ChunkArguments.PosterName), ct);
        return new ChunkResult
        {
            Index = chunk.Index,
            Renditions = parts,
            // If a planned frame could not be decoded, the storyboard's images would be shifted.
            Tiles =
                tiles is { Length: > 0 } && JpegSequence.Split(tiles).Count == chunk.TileTicks.Distinct().Count()
                    ? await MediaFile.WriteAsync(scratchDir, $"tiles/{chunk.Index:D5}.mjpeg", tiles, "video/x-motion-jpeg", ct)
                    : null,
            Poster = poster is { Length: > 0 }
                ? await MediaFile.WriteAsync(scratchDir, $"poster/{chunk.Index:D5}.jpg", poster, "image/jpeg", ct)
                : null,
            Frames = parts[0].Segments.Sum(segment => segment.Samples),
            DecoderMessages = messages.Length > MaxMessageChars ? messages[^MaxMessageChars..] : messages,
        };
    }

    /// <summary>Reads ffmpeg's list. After comments, each frame has a line with its stream, decode time and presentation time.</summary>
    /// <returns><see langword="null"/> if the run has made none.</returns>
    private static async Task<List<long>?> DecodedTicksAsync(string workDir, CancellationToken ct) =>
        await OutputFile.ReadAsync(Path.Combine(workDir, ChunkArguments.FramesName), ct) is { } list
            ?
            [
                .. from line in Encoding.ASCII.GetString(list).Split('\n', StringSplitOptions.RemoveEmptyEntries)
                where line[0] != '#'
                select long.TryParse(line.Split(',').ElementAtOrDefault(2), out var time) ? time - OutputClock.ShiftTicks : -1,
            ]
            : null;

    /// <summary>Checks that all renditions have the same frames at the same times, as they come from one decode.</summary>
    private static void EnsureAligned(List<TrackPart> parts)
    {
        foreach (var part in parts)
        {
            if (
                !part
                    .Segments.Select(segment => (segment.Start, segment.Duration, segment.Samples))
                    .SequenceEqual(parts[0].Segments.Select(segment => (segment.Start, segment.Duration, segment.Samples)))
            )
            {
                throw new InvalidDataException($"Renditions {part.Name} and {parts[0].Name} differ in their frames.");
            }
        }
    }
}
