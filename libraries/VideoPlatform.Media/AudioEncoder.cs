using System.Runtime.CompilerServices;
using VideoPlatform.Media.AudioFaults;
using VideoPlatform.Media.Encoders;
using VideoPlatform.Media.Ffmpeg;
using VideoPlatform.Media.Planning;

namespace VideoPlatform.Media;

/// <summary>Offers finished segments to players while others are still being encoded.</summary>
/// <param name="first">The index of the first of them in the part.</param>
/// <param name="parts">One for each track, all with the same number of segments.</param>
/// <returns><see langword="false"/> if this was not possible now. The same segments are then offered again, with later ones.</returns>
public delegate Task<bool> SegmentOffer(int first, IReadOnlyList<TrackPart> parts, CancellationToken ct);

/// <summary>The audio task: encodes one <see cref="AudioPart"/> of all tracks.</summary>
public sealed class AudioEncoder(FfmpegRunner ffmpeg)
{
    /// <summary>
    /// Leaves most of the cores to the picture's first segment, which needs several times as long as the sound's. It lasts for the whole
    /// part, because an unprivileged process cannot raise its priority again.
    /// </summary>
    private const int NicenessBesideOpening = FfmpegSandbox.DefaultNiceness + 5;

    /// <summary>Encodes the whole length as one part.</summary>
    public Task<AudioResult> EncodeAsync(
        MediaPlan plan,
        SourceFile source,
        string scratchDir,
        IProgress<double>? progress,
        SegmentOffer? offer,
        CancellationToken ct
    ) => EncodePartAsync(plan, AudioPart.Whole, source, scratchDir, progress, offer, ct);

    /// <param name="source">The source, or the normalized file if the plan has one.</param>
    /// <param name="scratchDir">Existing directory for the result's files.</param>
    /// <param name="offer">Called while the encoding continues, or <see langword="null"/>. The result has all segments.</param>
    /// <exception cref="MediaFailureException">See the failure's category.</exception>
    public async Task<AudioResult> EncodePartAsync(
        MediaPlan plan,
        AudioPart range,
        SourceFile source,
        string scratchDir,
        IProgress<double>? progress,
        SegmentOffer? offer,
        CancellationToken ct
    )
    {
        var offered = 0;
        if (plan.Layout is not null && !source.IsComplete && await Mp4Index.FetchAsync(source, ct) is { } index)
        {
            await source.FetchSamplesAsync(index.AudioRanges(AudioPart.SeekSeconds(plan, range.StartTicks), range.UntilSeconds(plan)), ct);
            try
            {
                return await EncodeAllAsync(plan, range, source, scratchDir, progress, offer is null ? null : CountAsync, offered, ct);
            }
            catch (MediaFailureException failure) when (failure.Failure.Category != FailureCategory.Timeout)
            {
                // Bytes that were not fetched look like damage. The whole source decides.
            }
        }

        await source.FetchAllAsync(ct);
        try
        {
            return await EncodeAllAsync(plan, range, source, scratchDir, progress, offer, offered, ct);
        }
        catch (MediaFailureException failure) when (FfmpegFailures.HasChangedAudio(failure.Failure))
        {
            return await EncodeChangingAsync(plan, range, source, scratchDir, progress, ct);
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
        AudioPart range,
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
            var (arguments, steady) = AudioArguments.Steady(plan, range, source.Path, Steady);
            var command = FfmpegCommand.Of(plan.Settings, arguments, workDir, source.Path);
            var messages = await ffmpeg.RunAsync(command with { OnLine = new FfmpegProgress("out_time_us", 1, 0, null).Accept }, ct);
            var path = Path.Combine(workDir, Steady);
            await OutputFile.OpenRead(path).DisposeAsync(); // refuses a link

            // The first attempt's files can be published already, so these get other names.
            steady = steady with { Audio = [.. steady.Audio.Select(track => track with { Name = $"{track.Name}-{Steady}" })] };
            var result = await EncodeAllAsync(steady, range, new(path), scratchDir, progress, offer: null, offered: 0, ct);
            return result with
            {
                Tracks = [.. result.Tracks.Zip(plan.Audio, (part, track) => part with { Name = track.Name })],
                Damaged = Damaged(plan, messages),
                Levels = result.Levels?.Zip(plan.Audio, (levels, track) => levels with { Name = track.Name }).ToList(),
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
        AudioPart range,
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
            var start = OutputClock.ShiftSeconds + VideoPlan.SecondsOf(range.StartTicks);
            var encoding = ffmpeg.RunAsync(
                CommandOf(plan, range, source, workDir) with
                {
                    OnLine = new FfmpegProgress("out_time_us", range.Seconds(plan) * 1e6, start * 1e6, progress).Accept,
                },
                ct
            );
            if (!AudioArguments.IsSegmented(plan))
            {
                await encoding;
                return new AudioResult { Tracks = [], Whole = await WholeAsync(plan, workDir, scratchDir, ct) };
            }

            var splitting = SplitAsync(plan, range, workDir, scratchDir, encoding, offer, offered, ct);
            // Both must end before the folders are removed. If ffmpeg fails, that also explains why its output is incomplete.
            await Task.WhenAll(encoding, splitting).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            var messages = await encoding;
            return new AudioResult
            {
                Tracks = await splitting,
                Damaged = Damaged(plan, messages),
                Levels = plan.Settings.MeasuresAudio
                    ? await Task.WhenAll(plan.Audio.Select(track => LevelMeter.ReadAsync(track, workDir, ct)))
                    : null,
            };
        }
        finally
        {
            Directory.Delete(workDir, recursive: true);
        }
    }

    private static FfmpegCommand CommandOf(MediaPlan plan, AudioPart range, SourceFile source, string workDir)
    {
        // Segments are published while ffmpeg runs, so it must fail at a hole, and not fill it with silence.
        string[] strictness = source.IsComplete ? [] : ["-xerror"];
        var command = FfmpegCommand.Of(
            plan.Settings,
            [.. strictness, .. AudioArguments.Build(plan, range, source.Path)],
            workDir,
            source.Path
        );
        return command with
        {
            Niceness = plan.HasOpening && range.FirstSegment == 0 ? NicenessBesideOpening : command.Niceness,
            // ffmpeg reports no progress while it decodes what a trim skips, which takes less than a tenth of its length.
            StallTimeout = command.StallTimeout + TimeSpan.FromSeconds(plan.Settings.Range.ToSource(0) / 10),
        };
    }

    /// <summary>Cuts the tracks while ffmpeg writes them, all at the same pace.</summary>
    private async Task<IReadOnlyList<TrackPart>> SplitAsync(
        MediaPlan plan,
        AudioPart range,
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
            .Audio.Select(track => OpenAsync(plan, range, track, workDir, scratchDir, encoding, ct).GetAsyncEnumerator(ct))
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
        AudioPart range,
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
        await foreach (var part in AudioSegmenter.SplitAsync(plan, track, range, 0, file, scratchDir, ct))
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
