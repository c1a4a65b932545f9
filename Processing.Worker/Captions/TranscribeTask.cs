using System.Text.Json;
using Lifecycle.Contracts.Captions;
using Lifecycle.Contracts.Media;
using Lifecycle.Store.Captions;
using Lifecycle.Store.Transcripts;
using Processing.Worker.Tasks;
using VideoPlatform.Media.Captions;

namespace Processing.Worker.Captions;

/// <summary>Transcribes the next piece of a video's audio, so that a crash repeats one request. Times are milliseconds.</summary>
internal sealed class TranscribeTask(
    CaptionJobs jobs,
    CaptionInputs inputs,
    TranscriptionClient server,
    TranscriptionOptions options,
    TaskOutcomes outcomes
) : ITaskHandler
{
    /// <summary>A shorter rest joins the last piece, because servers refuse very short audio.</summary>
    private const int MinPiece = 1000;

    public async Task<RunEnd> RunAsync(TaskContext context)
    {
        var (task, ct) = (context.Task, context.Stop);
        if (await jobs.FindAsync(task.JobId, ct) is not { Catalogue.Audio: [_, ..] } work)
        {
            return await outcomes.CompleteCaptionsAsync(task, ct);
        }

        var language = LanguageTags.PrimaryOf(work.Language);
        var track = TrackOf(work, language);
        var (shown, total) = (work.Range.InUnits(1000), TimesOf(track, track.Segments[^1]).End);
        // It begins again if an earlier part has returned.
        var start = shown.ToSource(0) < work.DoneFrom ? 0 : (int)Math.Max(0, shown.PositionOf(work.DoneUntil));
        if (start >= total)
        {
            return await FinishAsync(task, work, ct);
        }

        context.Progress.Report((double)start / total);
        var end = start + (options.PieceSeconds * 1000);
        var isLast = total - end < MinPiece;
        var audio = isLast ? await ReadAsync(context, track, start, total) : (await ReadAsync(context, track, start, end)).UntilPause();
        if (audio.Length == 0)
        {
            throw new MediaUnusableException("The audio cannot be decoded.");
        }

        var (cues, failure, heard) = await server.TranscribeAsync(audio, language, ct);
        end = isLast ? total : start + audio.Length;
        return await (
            failure is null
                ? outcomes.CompletePieceAsync(
                    task,
                    work is { IsUnasked: true, Language: LanguageTags.Unknown } && cues.Count > 0 ? heard ?? work.Language : work.Language,
                    [.. cues.Shifted(start).InSourceOf(work.Range)],
                    ((int)shown.ToSource(start), (int)shown.ToSource(end)),
                    (double)end / total,
                    ct
                )
                : outcomes.FailAsync(task, failure, ct)
        );
    }

    private async Task<RunEnd> FinishAsync(ClaimedTask task, CaptionWork work, CancellationToken ct)
    {
        if (work.Cues.Count > 0)
        {
            await outcomes.OfferCaptionsAsync(task, new(CaptionTrack.Automatic(work.Language), CaptionOrigin.Automatic, work.Cues), ct);
        }
        else if (!work.IsUnasked)
        {
            throw new MediaUnusableException("The transcription server found no speech.");
        }

        return await outcomes.CompleteCaptionsAsync(task, ct);
    }

    /// <summary>Prefers a track with sound, then one in the language, then the default, which is the first.</summary>
    private static AudioRendition TrackOf(CaptionWork work, string language)
    {
        var levels = JsonSerializer.Deserialize(work.Levels, MediaJson.Default.IReadOnlyListTrackLevels)!;
        var silent = levels
            .Where(each => levels.Any(other => !other.IsDescription && each.IsSilentBeside(other)))
            .Select(each => each.Name);
        return work.Catalogue.Audio.MinBy(track => (silent.Contains(track.Name), LanguageTags.PrimaryOf(track.Language) != language))!;
    }

    private async Task<SpeechAudio> ReadAsync(TaskContext context, AudioRendition track, int start, int end)
    {
        var segments = track.Segments.Where(each => TimesOf(track, each).End > start && TimesOf(track, each).Start < end).ToList();
        var decoder = inputs.DecoderFor(context);
        await inputs.DownloadAsync(decoder.RenditionPath, track, segments, context.Stop);
        var first = TimesOf(track, segments[0]).Start - (segments[0] == track.Segments[0] ? track.Priming * 1000 / track.Timescale : 0);
        return (await decoder.ReadSpeechAsync(context.Stop)).Between(start - first, end - first);
    }

    private static (int Start, int End) TimesOf(Track track, Segment segment) =>
        ((int)(segment.Start * 1000 / track.Timescale), (int)((segment.Start + segment.Duration) * 1000 / track.Timescale));
}
