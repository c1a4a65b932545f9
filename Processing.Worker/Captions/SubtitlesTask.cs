using System.Text.Json;
using Lifecycle.Contracts.Captions;
using Lifecycle.Contracts.Media;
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
        using var source = await sources.OpenAsync(task, ct);
        await source.File.FetchAllAsync(ct);
        await decoder.ExtractStreamsAsync(source.File.Path, subtitles, ct);
        HashSet<string> taken = [];
        string? failure = null;
        foreach (var (index, track) in subtitles.Tracks.Index())
        {
            progress.Report((index + 1.0) / (subtitles.Tracks.Count + 1));
            try
            {
                var channels = await ReadAsync(decoder, source.File.Path, work, subtitles, track, ct);
                foreach (var (rank, (channel, cues)) in channels.Index().Where(each => each.Item.Length > 0).Index())
                {
                    // Closed captions do not name the languages of their channels.
                    var isFlightData = FlightData.IsIn(cues);
                    var name =
                        isFlightData ? FlightData.Track
                        : rank == 0 ? NameOf(track, work.Language, taken)
                        : new CaptionTrack($"{LanguageTags.Unknown}-x-cc{channel + 1}", $"Captions (CC{channel + 1})");
                    await outcomes.OfferCaptionsAsync(task, new(name, CaptionOrigin.Embedded, cues) { IsWithheld = isFlightData }, ct);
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

    /// <returns>The cues of each channel, in source time.</returns>
    private async Task<List<Cue[]>> ReadAsync(
        CaptionDecoder decoder,
        string path,
        CaptionWork work,
        EmbeddedSubtitles subtitles,
        EmbeddedTrack track,
        CancellationToken ct
    )
    {
        var range = SourceRange.Whole;
        if ((track.Stream ?? subtitles.VideoStream) is null && work.Catalogue.Video is [.., var smallest])
        {
            await inputs.DownloadAsync(decoder.RenditionPath, smallest, smallest.Segments, ct);
            (path, subtitles, range) = (decoder.RenditionPath, new("mov", 0, [track]) { VideoStream = 0 }, work.Range);
        }

        var channels = await decoder.ReadAsync(path, subtitles, track, TimeSpan.FromSeconds(work.Catalogue.DurationSeconds), ct);
        return [.. channels.Select(cues => cues.InSourceOf(range).ToArray())];
    }

    /// <summary>Further tracks of a language, such as one for the hard of hearing, get a private-use tag: <c>en-x-2</c>.</summary>
    private static CaptionTrack NameOf(EmbeddedTrack track, string videoLanguage, HashSet<string> taken)
    {
        var language = LanguageTags.Or(track.Language, videoLanguage).Split("-x-")[0];
        var tag = Enumerable
            .Range(2, CaptionTrack.MaxPerVideo)
            .Select(number => $"{language}-x-{number}")
            .Prepend(track.IsForced ? $"{language}-x-forced" : language)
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
