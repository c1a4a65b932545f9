using System.Globalization;
using Lifecycle.Contracts.Media;
using Lifecycle.Contracts.Slides;
using Lifecycle.Store.Slides;
using Processing.Worker.Captions;
using Processing.Worker.Tasks;
using Processing.Worker.Transcoding;
using VideoPlatform.Media.Slides;

namespace Processing.Worker.Slides;

/// <summary>Finds the slides of a video's next piece in the smallest rendition, and reads each in the largest.</summary>
internal sealed class SlidesTask(
    SlideJobs jobs,
    CaptionInputs inputs,
    FfmpegRunner ffmpeg,
    Tesseract tesseract,
    TesseractCheck installed,
    SlideOptions options,
    WorkerOptions worker,
    TaskOutcomes outcomes
) : ITaskHandler
{
    /// <summary>A piece repeats the end of the previous one, so that a short slide at the border is steady in one of them.</summary>
    private const double OverlapSeconds = 2;

    private const double RoundingSeconds = 0.01;

    public async Task<RunEnd> RunAsync(TaskContext context)
    {
        var (task, ct) = (context.Task, context.Stop);
        if (await jobs.FindWorkAsync(task.JobId, ct) is not { Catalogue.Video: [var large, ..] tracks, Count: < Slide.MaxCount } work)
        {
            return await outcomes.CompleteJobAsync(task, ct);
        }

        var (small, range) = (tracks[^1], work.Range);
        var total = EndOf(small, small.Segments[^1]);
        var start = Math.Max(0, range.PositionOf(double.Parse(task.EarlierOutput ?? "0", CultureInfo.InvariantCulture)));
        if (start >= total - RoundingSeconds)
        {
            return await outcomes.CompleteJobAsync(task, ct);
        }

        context.Progress.Report(start / total);
        var end = Math.Min(total, start + options.PieceSeconds);
        var languages = Tesseract.LanguagesFor(work.Language, options.Languages, installed.Languages);
        var (lastId, last) = await jobs.FindLastAsync(task.VideoId, ct);
        List<PicturedSlide> slides = last is null ? [] : [last];
        var room = Slide.MaxCount - work.Count + slides.Count;
        var (origin, stills) = await ScanAsync(context, small, Math.Max(0, start - OverlapSeconds), end);
        foreach (var still in stills.TakeWhile(_ => slides.Count < room))
        {
            var (text, picture) = await ReadAsync(context, large, TimeOf(still.Best), still.Moving, languages);
            if (text is not null && picture.Length <= Slide.MaxPictureBytes)
            {
                Slide slide = new(SourceTimeOf(still.Start), SourceTimeOf(still.Best), SourceTimeOf(still.End - 1), text);
                Add(slides, new(slide, picture));
            }

            context.Progress.Report(Math.Max(start, TimeOf(still.End - 1)) / total);
        }

        var isUnchanged = last is not null && slides[0].Slide == last.Slide;
        Guid? continued = last is null || isUnchanged ? null : lastId;
        return await outcomes.CompleteSlidesAsync(task, continued, slides[(isUnchanged ? 1 : 0)..], range.ToSource(end), end / total, ct);

        double TimeOf(int frame) => origin + ((double)frame / SlideDetector.FramesPerSecond);

        double SourceTimeOf(int frame) => range.ToSource(TimeOf(frame));
    }

    private static void Add(List<PicturedSlide> slides, PicturedSlide next)
    {
        if (slides is [.., var last] && last.Slide.Join(next.Slide) is var (joined, isNext))
        {
            slides[^1] = new(joined, (isNext ? next : last).Picture);
        }
        else
        {
            slides.Add(next);
        }
    }

    /// <returns>The stills, and the time of their frame 0.</returns>
    private async Task<(double Origin, IReadOnlyList<Still> Stills)> ScanAsync(TaskContext context, Track track, double start, double end)
    {
        var segments = track.Segments.Where(each => EndOf(track, each) > start && StartOf(track, each) < end).ToList();
        using SlideFrames frames = new(ffmpeg, JobSettings.Ingest(worker), context.Scratch);
        await inputs.DownloadAsync(frames.RenditionPath, track, segments, context.Stop);
        return (start, SlideDetector.Find(await frames.ReadSmallAsync(start - StartOf(track, segments[0]), end - start, context.Stop)));
    }

    private async Task<(string? Text, byte[] Picture)> ReadAsync(
        TaskContext context,
        Track track,
        double seconds,
        Cells moving,
        string languages
    )
    {
        var segment = track.Segments.LastOrDefault(each => StartOf(track, each) <= seconds, track.Segments[0]);
        using SlideFrames frames = new(ffmpeg, JobSettings.Ingest(worker), context.Scratch);
        await inputs.DownloadAsync(frames.RenditionPath, track, [segment], context.Stop);
        var picture = await frames.ExtractAsync(seconds - StartOf(track, segment), context.Stop);
        try
        {
            return (await tesseract.ReadAsync(frames.WorkDir, SlideFrames.Page, moving, languages, context.Stop), picture);
        }
        catch (MediaFailureException failure) when (failure.Failure.Category == FailureCategory.Timeout)
        {
            return (null, picture); // a fine pattern can look like thousands of letters, and must not cost the other slides
        }
    }

    private static double StartOf(Track track, Segment segment) => (double)segment.Start / track.Timescale;

    private static double EndOf(Track track, Segment segment) => StartOf(track, segment) + track.SecondsOf(segment);
}
