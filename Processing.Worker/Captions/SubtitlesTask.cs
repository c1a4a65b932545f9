using System.Text.Json;
using Lifecycle.Contracts.Captions;
using Lifecycle.Store.Captions;
using Processing.Worker.Tasks;
using VideoPlatform.Captions;
using VideoPlatform.Media.Captions;

namespace Processing.Worker.Captions;

/// <summary>Makes caption tracks of a source's subtitles. An unreadable track fails the job after the others are stored.</summary>
internal sealed class SubtitlesTask(CaptionJobs jobs, CaptionInputs inputs, SourceCache sources, TaskOutcomes outcomes) : ITaskHandler
{
    public async Task<RunEnd> RunAsync(TaskContext context)
    {
        if (await jobs.FindAsync(context.Task.JobId, context.Stop) is { } work)
        {
            await StoreAsync(context, work, JsonSerializer.Deserialize(work.Subtitles!, TaskJson.Default.EmbeddedSubtitles)!);
        }

        return await outcomes.CompleteCaptionsAsync(context.Task, context.Stop);
    }

    private async Task StoreAsync(TaskContext context, CaptionWork work, EmbeddedSubtitles subtitles)
    {
        var (task, _, progress, ct) = context;
        var decoder = inputs.DecoderFor(context);
        if (subtitles.Tracks.Any(track => track.Stream is not null))
        {
            using var source = await sources.OpenAsync(task, ct);
            await source.File.FetchAllAsync(ct);
            await decoder.ExtractStreamsAsync(source.File.Path, subtitles, ct);
        }

        HashSet<string> taken = [];
        string? failure = null;
        foreach (var (index, track) in subtitles.Tracks.Index())
        {
            progress.Report((index + 1.0) / (subtitles.Tracks.Count + 1));
            try
            {
                if (await ReadAsync(decoder, work, track, subtitles.OriginSeconds, ct) is { Length: > 0 } cues)
                {
                    await outcomes.OfferCaptionsAsync(task, new(NameOf(track, work.Language, taken), CaptionOrigin.Embedded, cues), ct);
                }
            }
            catch (CaptionFormatException exception)
            {
                failure ??= $"Subtitle track {index + 1} cannot be read. {exception.Message}";
            }
        }

        if (failure is not null)
        {
            throw new MediaUnusableException(failure);
        }
    }

    private async Task<Cue[]> ReadAsync(CaptionDecoder decoder, CaptionWork work, EmbeddedTrack track, double origin, CancellationToken ct)
    {
        if (track.Stream is null && work.Catalogue.Video is [.., var smallest])
        {
            await inputs.DownloadAsync(decoder, smallest, smallest.Segments, ct);
            await decoder.ExtractFromFramesAsync(track, ct);
            origin = -work.Range.Start;
        }

        return [.. (await decoder.ReadAsync(track, ct)).Shifted(-Cue.MillisecondsOf(origin)).Within(0, int.MaxValue)];
    }

    /// <summary>Further tracks of a language, such as one for the hard of hearing, get a private-use tag: <c>en-x-2</c>.</summary>
    private static CaptionTrack NameOf(EmbeddedTrack track, string videoLanguage, HashSet<string> taken)
    {
        var language = (track.Language == LanguageTags.Unknown ? videoLanguage : track.Language).Split("-x-")[0];
        var tag = Enumerable
            .Range(2, CaptionTrack.MaxPerVideo)
            .Select(number => $"{language}-x-{number}")
            .Prepend(language)
            .First(taken.Add);
        var name = LanguageTags.NameOf(language);
        return new(
            tag,
            track.Title is not { } title ? LanguageTags.NameOf(tag)
                : title.Contains(name) ? title
                : $"{name} ({title})"
        );
    }
}
