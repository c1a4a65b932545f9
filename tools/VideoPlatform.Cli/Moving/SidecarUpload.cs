using System.Net;
using System.Text;
using Lifecycle.Contracts.Captions;
using VideoPlatform.Cli.Folders;

namespace VideoPlatform.Cli.Moving;

/// <summary>Gives an uploaded video what lies beside its file. Every step can be repeated.</summary>
internal sealed class SidecarUpload(VideoPlatformClient client, MoveReport report, LocalVideo file, Video video)
{
    /// <summary>Is created with the video and removed by its last change. Without it, the fields are left as the owner has them.</summary>
    public const string UnfinishedTag = "vp-unfinished";

    public static string WithheldAs(string language) =>
        $"It looks like flight data, which viewers get only after 'vp captions approve ID {language}'.";

    /// <summary>An upload drops invalid fields silently, so any fields are sent again as a change, which is checked.</summary>
    public static NewVideo FirstFieldsOf(LocalVideo file) =>
        new(
            file.Fields.Title,
            file.Fields.Trim is null ? file.Fields.Description : null, // its timestamps are those after the trim
            file.Fields == new VideoSidecar(Visibility: file.Fields.Visibility) ? null : [UnfinishedTag],
            IsPrivateAtFirst(file.Fields) ? "private" : file.Fields.Visibility,
            file.Filename
        );

    public async Task RunAsync(CancellationToken ct)
    {
        if (video.Tags.Contains(UnfinishedTag))
        {
            await SetFieldsAsync(file.Fields, ct);
        }

        if (file.Files.Captions.Count > 0)
        {
            await AddMissingCaptionsAsync(ct);
        }

        foreach (var described in file.Files.Described)
        {
            var madeFor = file.Fields.AudioDescriptions?.GetValueOrDefault(described.Language);
            await report.TryAsync(described.File, () =>
                new AudioDescriptionMove(client, video.Id).AddIfMissingAsync(described, madeFor, ct)
            );
        }

        if (file.Files.Poster is { } poster && !video.CustomPoster)
        {
            await report.TryAsync(poster, () => client.PutPosterAsync(video.Id, LocalFiles.ReadSmall(poster), ct));
        }
    }

    /// <summary>What is cut off or was deleted is never published.</summary>
    private static bool IsPrivateAtFirst(VideoSidecar fields) => fields is { Trim: not null } or { EmbeddedCaptions: false };

    private static string? Find(IEnumerable<KeyValuePair<string, string>>? byLanguage, string language) =>
        byLanguage?.FirstOrDefault(each => LanguageTags.Normalize(each.Key) == LanguageTags.Normalize(language)).Value;

    private bool IsAutomatic(string language) =>
        file.Fields.AutomaticCaptions?.Select(LanguageTags.Normalize).Contains(LanguageTags.Normalize(language)) == true;

    private Task PutCaptionsAsync(string language, byte[] track, CancellationToken ct) =>
        client.AttachCaptionsAsync(video.Id, language, track, Find(file.Fields.CaptionLabels, language), IsAutomatic(language), ct);

    private async Task AddMissingCaptionsAsync(CancellationToken ct)
    {
        var tracks = await client.GetCaptionListAsync(video.Id, ct);
        var present = tracks
            .Captions.Concat(tracks.Withheld)
            .Concat(tracks.Descriptions)
            .Where(track => track.Origin == "owner" || IsAutomatic(track.Language))
            .Select(track => LanguageTags.Normalize(track.Language));
        var missing = file.Files.Captions.ExceptBy(present, each => LanguageTags.Normalize(each.Key)).ToDictionary();
        foreach (var (language, path) in missing)
        {
            await report.TryAsync(path, () => PutCaptionsAsync(language, LocalFiles.ReadSmall(path), ct));
        }

        foreach (var track in missing.Count > 0 ? (await client.GetCaptionListAsync(video.Id, ct)).Withheld : [])
        {
            if (missing.TryGetValue(track.Language, out var path))
            {
                report.Add(path, "withheld", detail: WithheldAs(track.Language));
            }
        }
    }

    private async Task SetFieldsAsync(VideoSidecar fields, CancellationToken ct)
    {
        if (fields.CorrectAudio == true)
        {
            await CorrectAudioAsync(ct);
        }

        if (fields.Trim is { } trim)
        {
            await TrimAsync(trim, ct);
        }
        else
        {
            await ClearCaptionsAsync(ct);
        }

        if (fields is { Description: not null, DescriptionWrittenFor: var (start, _, cuts) })
        {
            await client.UpdateVideoAsync(video.Id, new(Description: fields.Description), ct);
            await client.ShiftDescriptionAsync(video.Id, start, cuts ?? [], ct);
        }
        else if (fields.Description is not null && (fields.DescriptionShift is not null || fields.Untrimmed is not null))
        {
            await client.UpdateVideoAsync(video.Id, new(Description: fields.Description), ct);
            await client.ShiftDescriptionAsync(video.Id, fields.DescriptionShift ?? 0, ct);
        }

        if (
            fields.Chapters is { } chapters
            && (fields.Untrimmed is null || !(await client.GetChaptersAsync(video.Id, ct)).Chapters.SequenceEqual(chapters))
        )
        {
            // yt-dlp lists all chapters, also if it has downloaded only a part.
            var end =
                file.Files.Sidecar is null && await client.GetVideoAsync(video.Id, ct) is { Duration: > 0 } known ? known.Duration : null;
            await client.SetChaptersAsync(video.Id, end is null ? chapters : [.. chapters.Where(each => each.Start < end)], ct);
        }

        string[] tags = [.. (fields.Tags ?? []).Where(tag => tag != UnfinishedTag)];
        VideoEdit edit = new(
            fields.Title,
            fields.Description,
            tags,
            fields.Language,
            fields.Metadata,
            fields.Visibility,
            fields.AllowDownload
        );
        try
        {
            await client.UpdateVideoAsync(video.Id, edit with { OriginalDate = fields.CreatedAt }, ct);
        }
        catch (VideoPlatformException refusal) when (refusal.Status == HttpStatusCode.BadRequest && fields.CreatedAt is not null)
        {
            await client.UpdateVideoAsync(video.Id, edit, ct); // fails again if another field was the cause
            report.Note(file.Files.Path, $"Its original date was not kept. The platform said: {refusal.Message}");
        }
    }

    private async Task CorrectAudioAsync(CancellationToken ct)
    {
        await report.Print.WithProgressAsync($"Processing {file.Filename}", _ => client.WaitForVideoAsync(video.Id, ct));
        if ((await client.CorrectAudioAsync(video.Id, ct))[0] is { Status: "processing", Job: { Kind: "ingest" } job })
        {
            await report.Print.WithProgressAsync($"Correcting {file.Filename}", _ => client.WaitForJobAsync(job.Id, ct));
        }
    }

    private async Task TrimAsync(SidecarTrim trim, CancellationToken ct)
    {
        await report.Print.WithProgressAsync($"Processing {file.Filename}", _ => client.WaitForVideoAsync(video.Id, ct));
        var versions = await client.ListVersionsAsync(video.Id, ct);
        if (!versions.Any(each => each is { IsTrimmed: true, Status: not "failed" }))
        {
            await ClearCaptionsAsync(ct);
            await PutUntrimmedAsync(ct);
        }

        if ((await client.TrimAsync(video.Id, new TrimEdit(trim.Start, trim.End, trim.Cuts), ct))[0].Job is { Kind: "ingest" } job)
        {
            await report.Print.WithProgressAsync($"Trimming {file.Filename}", _ => client.WaitForJobAsync(job.Id, ct));
        }

        foreach (var whole in (await client.ListVersionsAsync(video.Id, ct)).Where(version => version.Status == "replaced"))
        {
            await client.DeleteVersionAsync(video.Id, whole.Version, ct); // an earlier release would let viewers load it
        }

        // A caption file can have been corrected since the export.
        foreach (var (language, path) in file.Files.Captions.Where(each => Find(file.Fields.Untrimmed?.Captions, each.Key) is not null))
        {
            using MemoryStream shown = new();
            await client.DownloadCaptionsAsync(video.Id, language, shown, ct);
            if (LocalFiles.ReadSmall(path) is var track && !track.AsSpan().SequenceEqual(shown.ToArray()))
            {
                await PutCaptionsAsync(language, track, ct);
            }
        }
    }

    private Task ClearCaptionsAsync(CancellationToken ct) =>
        file.Fields.EmbeddedCaptions == false ? client.ClearCaptionsAsync(video.Id, ct) : Task.CompletedTask;

    /// <summary>Leaves out a language whose caption file was deleted from the folder.</summary>
    private async Task PutUntrimmedAsync(CancellationToken ct)
    {
        foreach (var (language, _) in file.Files.Captions)
        {
            if (Find(file.Fields.Untrimmed?.Captions, language) is { } track)
            {
                await PutCaptionsAsync(language, Encoding.UTF8.GetBytes(track), ct);
            }
        }

        if (file.Fields is { Chapters: not null, Untrimmed.Chapters: { } chapters })
        {
            await client.SetChaptersAsync(video.Id, chapters, ct);
        }
    }
}
