using System.Runtime.CompilerServices;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Ffmpeg;
using VideoPlatform.Media.Planning;

namespace VideoPlatform.Media;

/// <summary>Offers finished segments to players while others are still being encoded.</summary>
/// <param name="first">The index of the first of them in each track.</param>
/// <param name="parts">One for each track, all with the same number of segments.</param>
/// <returns><see langword="false"/> if this was not possible now. The same segments are then offered again, with later ones.</returns>
public delegate Task<bool> SegmentOffer(int first, IReadOnlyList<TrackPart> parts, CancellationToken ct);

/// <summary>The audio task: encodes each track as a whole, because audio encoded in chunks has audible gaps.</summary>
public sealed class AudioEncoder(FfmpegRunner ffmpeg)
{
    /// <summary>The opening is encoded twice, so it is at most this part of the sound.</summary>
    private const double MaxOpeningPart = 0.08;

    /// <summary>The encoder looks two frames ahead. With this much more sound, the opening has its final bytes.</summary>
    private const double OpeningMarginSeconds = 0.5;

    /// <summary>
    /// Leaves most of the cores to the picture's first segment, which needs several times as long as the sound's. It lasts for the whole
    /// track, because an unprivileged process cannot raise its priority again.
    /// </summary>
    private const int NicenessBesideOpening = FfmpegSandbox.DefaultNiceness + 5;

    /// <param name="source">The source, or the normalized file if the plan has one.</param>
    /// <param name="scratchDir">Existing directory for the result's files.</param>
    /// <param name="offer">Called while the encoding continues, or <see langword="null"/>. The result has all segments.</param>
    /// <exception cref="MediaFailureException">See the failure's category.</exception>
    public async Task<AudioResult> EncodeAsync(
        MediaPlan plan,
        SourceFile source,
        string scratchDir,
        IProgress<double>? progress,
        SegmentOffer? offer,
        CancellationToken ct
    )
    {
        var offered = offer is null ? 0 : await OfferOpeningAsync(plan, source, scratchDir, offer, ct);
        if (plan.Layout is not null && !source.IsComplete && await Mp4Index.FetchAsync(source, ct) is { } index)
        {
            await source.FetchSamplesAsync(index.AudioRanges(), ct);
            try
            {
                return await EncodeAllAsync(plan, source, scratchDir, progress, offer is null ? null : CountAsync, offered, ct);
            }
            catch (MediaFailureException failure) when (failure.Failure.Category != FailureCategory.Timeout)
            {
                // Bytes that were not fetched look like damage. The whole source decides.
            }
        }

        await source.FetchAllAsync(ct);
        try
        {
            return await EncodeAllAsync(plan, source, scratchDir, progress, offer, offered, ct);
        }
        catch (MediaFailureException failure) when (FfmpegFailures.HasChangedAudio(failure.Failure))
        {
            return await EncodeChangingAsync(plan, source, scratchDir, progress, ct);
        }

        async Task<bool> CountAsync(int first, IReadOnlyList<TrackPart> parts, CancellationToken stop)
        {
            var isTaken = await offer!(first, parts, stop);
            offered = isTaken ? first + parts[0].Segments.Count : offered;
            return isTaken;
        }
    }

    /// <summary>Encodes tracks that change their channels or rate. Only decoding shows that, so other sources do not pay for it.</summary>
    private async Task<AudioResult> EncodeChangingAsync(
        MediaPlan plan,
        SourceFile source,
        string scratchDir,
        IProgress<double>? progress,
        CancellationToken ct
    )
    {
        const string Steady = "steady";
        var workDir = FfmpegRunner.CreateWorkDir(scratchDir);
        try
        {
            var (arguments, steady) = AudioArguments.Steady(plan, source.Path, Steady);
            var command = FfmpegCommand.Of(plan.Settings, arguments, workDir, source.Path);
            var messages = await ffmpeg.RunAsync(command with { OnLine = new FfmpegProgress("out_time_us", 1, 0, null).Accept }, ct);
            var path = Path.Combine(workDir, Steady);
            await OutputFile.OpenRead(path).DisposeAsync(); // refuses a link

            // The first attempt's files can be published already, so these get other names.
            steady = steady with { Audio = [.. steady.Audio.Select(track => track with { Name = $"{track.Name}-{Steady}" })] };
            var result = await EncodeAllAsync(steady, new(path), scratchDir, progress, offer: null, offered: 0, ct);
            return result with
            {
                Tracks = [.. result.Tracks.Zip(plan.Audio, (part, track) => part with { Name = track.Name })],
                Damaged = Damaged(plan, messages),
            };
        }
        finally
        {
            Directory.Delete(workDir, recursive: true);
        }
    }

    private static List<string> Damaged(MediaPlan plan, string messages) =>
        [
            .. plan
                .Audio.Where(track => track.Inputs.Any(input => FfmpegFailures.ReportsDamagedAudio(messages, input.StreamIndex)))
                .Select(track => track.Name),
        ];

    private async Task<AudioResult> EncodeAllAsync(
        MediaPlan plan,
        SourceFile source,
        string scratchDir,
        IProgress<double>? progress,
        SegmentOffer? offer,
        int offered,
        CancellationToken ct
    )
    {
        var workDir = FfmpegRunner.CreateWorkDir(scratchDir);
        try
        {
            var encoding = ffmpeg.RunAsync(
                CommandOf(plan, source, workDir, null) with
                {
                    OnLine = new FfmpegProgress("out_time_us", plan.DurationSeconds * 1e6, OutputClock.ShiftSeconds * 1e6, progress).Accept,
                },
                ct
            );
            if (!AudioArguments.IsSegmented(plan))
            {
                await encoding;
                return new AudioResult { Tracks = [], Whole = await WholeAsync(plan, workDir, scratchDir, ct) };
            }

            var splitting = SplitAsync(plan, workDir, scratchDir, encoding, offer, offered, ct);
            // Both must end before the folders are removed. If ffmpeg fails, that also explains why its output is incomplete.
            await Task.WhenAll(encoding, splitting).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            var messages = await encoding;
            return new AudioResult { Tracks = await splitting, Damaged = Damaged(plan, messages) };
        }
        finally
        {
            Directory.Delete(workDir, recursive: true);
        }
    }

    private static FfmpegCommand CommandOf(MediaPlan plan, SourceFile source, string workDir, double? seconds)
    {
        // Segments are published while ffmpeg runs, so it must fail at a hole, and not fill it with silence.
        string[] strictness = source.IsComplete ? [] : ["-xerror"];
        return FfmpegCommand.Of(
            plan.Settings,
            [.. strictness, .. AudioArguments.Build(plan, source.Path, seconds)],
            workDir,
            source.Path
        ) with
        {
            Niceness = plan.HasOpening ? NicenessBesideOpening : FfmpegSandbox.DefaultNiceness,
            // ffmpeg reports no progress while it decodes what a trim skips, which takes less than a tenth of its length.
            StallTimeout = TimeSpan.FromSeconds(plan.Settings.StallTimeoutSeconds + (plan.Settings.Range.Start / 10)),
        };
    }

    /// <summary>Offers the first segments before the rest of the source is fetched.</summary>
    /// <returns>The number of segments that were taken.</returns>
    private async Task<int> OfferOpeningAsync(
        MediaPlan plan,
        SourceFile source,
        string scratchDir,
        SegmentOffer offer,
        CancellationToken ct
    )
    {
        var count = Math.Min(plan.Settings.OpeningSegments, (int)((plan.Layout?.SegmentEnds.Count ?? 0) * MaxOpeningPart));
        if (count == 0 || source.IsComplete)
        {
            return 0;
        }

        // A viewer waits for the very first one.
        var offered = await OfferUntilAsync(plan, source, scratchDir, offer, 0, 1, ct);
        return offered is 0 || offered == count ? offered : await OfferUntilAsync(plan, source, scratchDir, offer, offered, count, ct);
    }

    /// <summary>Encodes the first <paramref name="count"/> segments, and offers those after the first <paramref name="offered"/>.</summary>
    /// <returns>The number of segments that have been taken in all.</returns>
    private async Task<int> OfferUntilAsync(
        MediaPlan plan,
        SourceFile source,
        string scratchDir,
        SegmentOffer offer,
        int offered,
        int count,
        CancellationToken ct
    )
    {
        await source.FetchAsync(plan.Layout!.RangesOf(count), ct);
        var workDir = FfmpegRunner.CreateWorkDir(scratchDir);
        try
        {
            var seconds = VideoPlan.SecondsOf(plan.Video!.Segments[count].Start) + OpeningMarginSeconds;
            if (await ffmpeg.RunAsync(CommandOf(plan, source, workDir, seconds), ct) is not "")
            {
                return offered; // it may have read bytes that were not fetched
            }

            var tracks = await SplitAsync(plan, workDir, scratchDir, Task.CompletedTask, offer: null, offered: 0, ct);
            var parts = tracks.Select(track => track with { Segments = [.. track.Segments.Take(offered..count)] }).ToList();
            return tracks.All(track => track.Segments.Count > count) && await offer(offered, parts, ct) ? count : offered;
        }
        catch (MediaFailureException)
        {
            return offered; // the whole source decides
        }
        finally
        {
            Directory.Delete(workDir, recursive: true);
        }
    }

    /// <summary>Cuts the tracks while ffmpeg writes them, all at the same pace.</summary>
    private async Task<IReadOnlyList<TrackPart>> SplitAsync(
        MediaPlan plan,
        string workDir,
        string scratchDir,
        Task encoding,
        SegmentOffer? offer,
        int offered,
        CancellationToken ct
    )
    {
        var tracks = plan.Audio.Select(_ => new List<TrackPart>()).ToList();
        var segments = plan
            .Audio.Select(track => OpenAsync(plan, track, workDir, scratchDir, encoding, ct).GetAsyncEnumerator(ct))
            .ToList();
        try
        {
            for (var isOver = false; !isOver; )
            {
                isOver = true;
                foreach (var (track, reader) in tracks.Zip(segments))
                {
                    if (await reader.MoveNextAsync())
                    {
                        track.Add(reader.Current);
                        isOver = false;
                    }
                }

                // The first segment is offered immediately, then twice as many each time, so that a long video has few offers.
                var ready = tracks.Min(track => track.Count);
                // The last segment of a failed process is incomplete.
                if (offer is not null && !encoding.IsFaulted && ready > offered && ready >= 2 * offered)
                {
                    var parts = tracks.Select(track => TrackPart.Join(track[offered..ready])).ToList();
                    offered = await offer(offered, parts, ct) ? ready : offered;
                }
            }
        }
        finally
        {
            foreach (var reader in segments)
            {
                await reader.DisposeAsync();
            }
        }

        return
        [
            .. tracks.Zip(plan.Audio, (parts, track) =>
                parts.Count > 0
                    ? TrackPart.Join(parts)
                    : throw new MediaUnusableException($"The media is damaged: audio track {track.Label} cannot be decoded.")
            ),
        ];
    }

    private async IAsyncEnumerable<TrackPart> OpenAsync(
        MediaPlan plan,
        AudioTrackPlan track,
        string workDir,
        string scratchDir,
        Task encoding,
        [EnumeratorCancellation] CancellationToken ct
    )
    {
        await using var file = await GrowingFile.OpenAsync(
            Path.Combine(workDir, AudioArguments.OutputName(plan, track)),
            encoding,
            ffmpeg.Time,
            ct
        );
        await foreach (var part in AudioSegmenter.SplitAsync(plan, track, 0, file, scratchDir, ct))
        {
            yield return part;
        }
    }

    private static async Task<IReadOnlyList<MediaFile>> WholeAsync(MediaPlan plan, string workDir, string scratchDir, CancellationToken ct)
    {
        Directory.CreateDirectory(Path.Combine(scratchDir, "audio"));
        var files = new List<MediaFile>();
        foreach (var output in plan.Audio.Select(track => AudioArguments.OutputName(plan, track)))
        {
            File.Move(Path.Combine(workDir, output), Path.Combine(scratchDir, "audio", output));
            files.Add(await MediaFile.DescribeAsync(scratchDir, $"audio/{output}", "audio/webm", ct));
        }
        return files;
    }
}
