using FFMpegCore;
using VideoPlatform.Media.AudioFaults;
using VideoPlatform.Media.Copying;
using VideoPlatform.Media.Ffmpeg;
using VideoPlatform.Media.Planning;

namespace VideoPlatform.Media;

/// <summary>The plan task: probes a source and decides renditions, segments and chunks.</summary>
public sealed class MediaPlanner(FfmpegRunner ffmpeg)
{
    /// <summary>Audio that starts at most this long before the picture (encoder priming) is cut and does not move the origin.</summary>
    private const long PrimingTicks = (long)(PrimingSeconds * VideoPlan.Timescale);

    internal const double PrimingSeconds = 0.05;

    /// <summary>A file that holds less than this share of its declared duration is considered truncated.</summary>
    private const double TruncatedPart = 0.9;

    private const double TruncatedSlackSeconds = 2;

    /// <param name="source">The uploaded source. Its file extension is ignored.</param>
    /// <param name="scratchDir">An existing directory for this task. <see cref="MediaPlan.Normalized"/> is written there.</param>
    /// <exception cref="MediaUnusableException">The source cannot become a video.</exception>
    /// <exception cref="MediaFailureException">Any other failure.</exception>
    public async Task<MediaPlan> PlanAsync(
        SourceFile source,
        string scratchDir,
        MediaSettings settings,
        IProgress<double>? progress,
        CancellationToken ct
    )
    {
        var workDir = FfmpegRunner.CreateWorkDir(scratchDir);
        try
        {
            if (await PlanFromIndexAsync(source, workDir, settings, ct) is { } plan)
            {
                return plan;
            }
            await source.FetchAllAsync(ct);
            return await PlanAsync(source, workDir, scratchDir, settings, progress, ct);
        }
        catch (MediaFailureException failure) when (failure.Failure.Category is FailureCategory.Unknown or FailureCategory.Crash)
        {
            // Planning only reads the file. A crash is therefore caused by the file and would happen again.
            throw new MediaUnusableException($"The file is damaged and cannot be read. {failure.Message}", failure.Failure.StderrTail);
        }
        catch (MediaFailureException failure) when (failure is not MediaUnusableException && failure.Failure.IsPermanent)
        {
            throw new MediaUnusableException(failure.Message, failure.Failure.StderrTail);
        }
        finally
        {
            Directory.Delete(workDir, recursive: true);
        }
    }

    /// <summary>Plans a large MP4 from its index and a few pictures (ADR 32).</summary>
    /// <returns><see langword="null"/> if anything about the source is unusual. Only the whole file can show what it is.</returns>
    private async Task<MediaPlan?> PlanFromIndexAsync(SourceFile source, string workDir, MediaSettings settings, CancellationToken ct)
    {
        if (
            source.Bytes < settings.MinIndexedBytes
            || settings.CopiedSegmentBytes > 0
            || settings.Joins
            || await Mp4Index.FetchAsync(source, ct) is not { } mp4
        )
        {
            return null;
        }
        try
        {
            var prober = new SourceProbe(ffmpeg, settings, workDir);
            await ContentSniffer.CheckAsync(source.Path, ct); // before ffprobe parses the index
            var indexing = Mp4Times.ReadAsync(mp4, prober, source, settings.MaxFrames, ct);
            var sampling = PictureSamples.ReadAsync(prober, source, mp4, ct);
            var motion = MotionAsync();
            await Task.WhenAll(sampling, indexing, motion);
            if (
                await sampling is not { HasErrors: false, IsInterlaced: false, ChangesOnlyAspect: false } samples
                || await indexing is not (var probe, { Frames: { Repeated: 0, Strays: 0 } } index)
            )
            {
                return null;
            }
            SourceReading reading = new(probe, await SourceHeader.ReadAsync(source.Path, probe, ct), probe, samples, index)
            {
                Motion = await motion,
            };
            Check(reading, isWhole: false);
            var plan = Assemble(source.Path, reading, settings);
            return reading.Header.ChangesSpeed ? null : plan with { Layout = mp4.LayoutOf(plan, index, probe.StartSeconds) };

            async Task<SourceMotion?> MotionAsync() =>
                await indexing is (var probed, { Gops: { } gops })
                    ? await SourceMotion.ReadAsync(ffmpeg, settings, source, (probed, mp4.LastSeconds, gops), mp4, workDir, ct)
                    : null;
        }
        catch (MediaFailureException)
        {
            return null;
        }
    }

    private async Task<MediaPlan> PlanAsync(
        SourceFile source,
        string workDir,
        string scratchDir,
        MediaSettings settings,
        IProgress<double>? progress,
        CancellationToken ct
    )
    {
        var path = source.Path;
        var prober = new SourceProbe(ffmpeg, settings, workDir);
        var original = await prober.ProbeUploadAsync(path, ct);
        var header = await SourceHeader.ReadAsync(path, original, ct);
        var cuts = CutIndex.For(original, settings);
        // A file that was written while it was recorded, as by a browser, declares no length over which samples could be spread.
        var counted = original is { DurationSeconds: <= 0, Demuxer: "matroska" or "mov" }
            ? await PacketIndex.ReadAsync(prober, path, original, cuts, settings.MaxFrames, ct)
            : null;
        var seconds = counted?.SecondsOf(original) ?? original.DurationSeconds;
        var widening = await AudioSamples.WideningAsync(prober, path, original, seconds, ct);
        progress?.Report(0.1);

        var (readPath, probe, normalized) = (path, original, (NormalizedSource?)null);
        if (Normalizer.IsNeeded(original, header))
        {
            if (original.Video is { PixelFormat: null or "" })
            {
                await PictureSamples.ReadAsync(prober, path, original, seconds, ct); // its refusal names the codec, unlike the muxer's
            }
            var lacksTimes =
                Normalizer.MayLackTimes(original) && (await PictureSamples.ReadAsync(prober, path, original, seconds, ct)).IsReordered;
            source.AdmitCopies?.Invoke(Normalizer.CopiesOf(original) * source.Bytes);
            var normalizer = new Normalizer(ffmpeg, settings);
            normalized = await normalizer.RemuxAsync(path, original, header, lacksTimes, widening, workDir, scratchDir, ct);
            readPath = Path.GetFullPath(normalized.File.PathIn(scratchDir));
            probe = await prober.ProbeAsync(readPath, "matroska", ct);
            (seconds, counted) = (probe.DurationSeconds, null);
            progress?.Report(0.5);
        }

        cuts = normalized is null && widening.Count == 0 ? cuts : null;
        var sampling = SampleAsync(prober, readPath, probe, seconds, ct);
        var packets = counted is null
            ? PacketIndex.ReadAsync(prober, readPath, probe, cuts, settings.MaxFrames, ct)
            : Task.FromResult(counted);
        var motion = MotionAsync();
        var track = normalized is null && probe.Video is { } video ? header.Tracks.GetValueOrDefault(video.Index) : null;
        var indexing = PacketIndex.FramesAsync(prober, readPath, probe, packets, sampling, track, settings.MaxFrames, ct);
        await Task.WhenAll(sampling, indexing, motion); // if several fail, the first one's reason is reported
        var (samples, index) = (await sampling, await indexing);
        if (normalized?.EndTicks is { } end && index.Frames?.End < end)
        {
            index = index with { Frames = index.Frames with { End = end } };
        }
        SourceReading reading = new(original, header, probe, samples, index)
        {
            Normalized = normalized,
            Widening = widening,
            Motion = await motion,
            Cover = await new CoverImage(ffmpeg, settings).ExtractAsync(path, original, workDir, scratchDir, ct),
        };
        Check(reading, original.Demuxer == "matroska" && await MatroskaHeader.IsWholeAsync(path, ct));
        progress?.Report(1);
        var plan = Assemble(path, reading, settings);
        if (cuts?.Segments(plan, index.Frames!) is not { } segments)
        {
            return plan;
        }
        source.AdmitCopies?.Invoke(2 * source.Bytes); // the tracks, and their segments
        var copying = (plan with { Video = plan.Video! with { Segments = segments }, Chunks = [] }).WithDelay(cuts.DelayOf(plan.Video));
        var copied = await new StreamCopier(ffmpeg).CopyAsync(copying, index.Frames!, readPath, workDir, scratchDir, ct);
        return copied is null ? plan : copying with { Copied = copied };

        async Task<SourceMotion?> MotionAsync() =>
            await SourceMotion.ReadAsync(ffmpeg, settings, new(readPath), (probe, seconds, (await packets).Gops), null, workDir, ct);
    }

    private static async Task<PictureSamples?> SampleAsync(
        SourceProbe prober,
        string path,
        IMediaAnalysis probe,
        double seconds,
        CancellationToken ct
    )
    {
        var samples = probe.Video is null ? null : await PictureSamples.ReadAsync(prober, path, probe, seconds, ct);
        return samples is { HasCaptions: false } && probe.Video?.CodecName is "h264" or "hevc"
            ? samples with
            {
                HasCaptions = await CaptionScan.FindsAnyAsync(path, ct),
            }
            : samples;
    }

    /// <param name="isWhole">Whether the file is as long as its header declares. A duration beyond its content is then merely wrong, as
    /// after an interrupted recording.</param>
    private static void Check(SourceReading source, bool isWhole)
    {
        var (original, header, probe, _, index) = source;
        if (index.Streams.Values.All(times => times.Count == 0))
        {
            throw new MediaUnusableException("Not a video: the file contains neither picture nor sound.");
        }
        // A radio broadcast can declare a video track without packets. Any other must not be left out silently.
        if (
            index.Frames is null
            && (
                original.Video is not null
                || probe.VideoTracks.Any(track => index.Streams[track.Index] is { Count: > 0 } or { MissingTimes: > 0 })
            )
        )
        {
            throw original.Undecodable(header);
        }
        // Some containers count their duration from 0, others from the first timestamp.
        var held = VideoPlan.SecondsOf(index.EndTicks) - Math.Min(0, probe.StartSeconds);
        if (
            !isWhole
            && !header.ChangesSpeed
            && original.Demuxer is "mov" or "matroska" or "avi"
            && held < (original.DurationSeconds * TruncatedPart) - TruncatedSlackSeconds
        )
        {
            throw new MediaUnusableException(
                $"The file is truncated: it contains only {held:0} of {original.DurationSeconds:0} s. Upload the whole file."
            );
        }
    }

    private static MediaPlan Assemble(string path, SourceReading source, MediaSettings settings)
    {
        var (original, _, probe, _, index) = source;
        var stream = index.Frames is null ? null : original.Video;
        var origin = Origin(index, probe.Audio);
        var audio = CorrectedAudio.Plan(AudioPlanner.Plan(source, origin, settings), settings.AudioCorrection);
        if (stream is null && audio.Count == 0)
        {
            throw new MediaUnusableException("Not a video: the file contains neither picture nor sound.");
        }

        var soundEnd = (long)(audio.Select(track => track.EndSeconds).DefaultIfEmpty(0).Max() * VideoPlan.Timescale);
        var duration = Math.Round(VideoPlan.SecondsOf(Math.Max(index.Frames?.End - origin ?? 0, soundEnd)), 6);
        if (duration > settings.MaxDurationSeconds && settings.EndsAtMaxDuration)
        {
            var end = Math.Min(settings.Range.End ?? duration, settings.Range.Start + settings.MaxDurationSeconds);
            settings = settings with { Range = settings.Range with { End = end } };
        }
        else if (duration > settings.MaxDurationSeconds)
        {
            throw new MediaUnusableException($"The video lasts {duration:0} s; at most {settings.MaxDurationSeconds:0} s are accepted.");
        }

        var plan = new MediaPlan
        {
            Settings = settings,
            Source = new(
                original.Format.FormatName,
                new FileInfo(path).Length,
                Math.Abs(original.DurationSeconds - duration) < 0.2 ? original.DurationSeconds : duration,
                stream?.CodecName,
                stream?.PixelFormat,
                stream?.Width ?? 0,
                stream?.Height ?? 0,
                stream?.ClockwiseRotation ?? 0,
                [.. audio.Select(track => original.Audio.First(each => source.IndexOf(each.Index) == track.StreamIndex).CodecName!)]
            )
            {
                Chapters = SourceChapters.Of(source),
                Subtitles = SubtitlePlanner.Plan(source, origin, audio),
            },
            Normalized = source.Normalized?.File,
            Cover = source.Cover,
            Demuxer = probe.Demuxer,
            OriginTicks = origin,
            DurationSeconds = duration,
            Audio = audio,
            Chunks = [],
        };
        if (settings.Trims)
        {
            plan = TrimPlanner.Plan(plan);
            soundEnd = (long)Math.Round(plan.DurationSeconds * VideoPlan.Timescale);
        }
        (plan, var refusal) = stream is null ? (plan, null) : WithVideo(plan, source, plan.OriginTicks + soundEnd);
        return plan with { Account = new SourceAccountant(source, plan, refusal).Account() };
    }

    private static (MediaPlan Plan, string? CopyRefusal) WithVideo(MediaPlan plan, SourceReading source, long soundEnd)
    {
        var (probe, samples, frames) = (source.Probe, source.Samples!, source.Index.Frames!);
        var stream = probe.Video!;
        var (settings, origin) = (plan.Settings, plan.OriginTicks);
        var picture = PicturePlanner.Plan(probe, samples, source.Index);
        // A matrix that only some frames carry restarts the filters, as a new size does.
        var restarts = picture.RestartsFilters || (samples.Matrices.Count > 0 && probe.RawOf(stream).Side("displaymatrix") is null);
        var (shown, kept) = settings.Trims ? CutFrames.Of(frames.On(picture.Grid), plan, soundEnd) : (frames.On(picture.Grid), null);
        var aspects = source.Index.Aspects?.Plan(
            origin,
            kept ?? new(shown.First, shown.Ticks[^1]),
            picture.Orientation?.Transposes == true
        );
        shown = shown.Shown(origin, soundEnd);
        var end = shown.End - origin;
        var rate = picture.Grid is { } grid ? Math.Round(VideoPlan.Timescale / grid.Step, 3) : Math.Min(frames.Rate(), FrameTimes.MaxRate);
        // The filters that repeat frames would start over too. A single frame has no rate of its own to keep.
        (shown, rate) = restarts ? (shown, rate) : RepeatedFrames.Fill(shown, frames.Count == 1 && end > VideoPlan.Timescale ? 1 : rate);
        var video = new VideoPlan
        {
            StreamIndex = stream.Index,
            FrameRate = rate,
            Frames = shown.Count,
            MaxFrameGap = shown.MaxGap,
            RepeatTicks = restarts ? null : RepeatedFrames.TicksOf(rate),
            Picture = picture with { Aspects = aspects },
            Renditions = LadderPlanner.Plan(picture.Width, picture.Height, rate, settings),
            Segments = SegmentPlanner.Plan(shown, origin, settings.SegmentSeconds, RepeatedFrames.TicksOf(rate), settings.SegmentStarts),
            EndTicks = end,
            Kept = kept,
            Storyboard = StoryboardPlanner.Plan(VideoPlan.SecondsOf(end), picture.Width, picture.Height, settings),
        };
        return new TitlePlanner(source, (plan with { Video = video }).WithDelay(DecodeDelay.OfEncoded(video)), shown).Plan();
    }

    /// <summary>Returns the start of the first track, ignoring encoder priming.</summary>
    private static long Origin(SourceIndex index, IEnumerable<AudioStream> streams)
    {
        var audio = streams
            .Where(stream => index.Streams[stream.Index].Count > 0)
            .Select(stream => index.Streams[stream.Index].Start)
            .DefaultIfEmpty(long.MaxValue)
            .Min();
        var video = index.Frames?.Ticks[0] ?? long.MaxValue;
        return video != long.MaxValue && audio >= video - PrimingTicks ? video : Math.Min(video, audio);
    }
}
