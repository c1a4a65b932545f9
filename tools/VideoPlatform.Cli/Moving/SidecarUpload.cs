using Lifecycle.Contracts.Captions;
using VideoPlatform.Cli.Folders;

namespace VideoPlatform.Cli.Moving;

/// <summary>Gives an uploaded video what lies beside its file. Every step can be repeated.</summary>
internal sealed class SidecarUpload(VideoPlatformClient client, MoveReport report, LocalVideo file, Video video)
{
    /// <summary>Is created with the video and removed by its last change. Without it, the fields are left as the owner has them.</summary>
    public const string UnfinishedTag = "vp-unfinished";

    /// <summary>An upload drops invalid fields silently, so any fields are sent again as a change, which is checked.</summary>
    public static NewVideo FirstFieldsOf(LocalVideo file) =>
        new(
            file.Fields.Title,
            file.Fields.Trim is null ? file.Fields.Description : null, // its timestamps are those after the trim
            file.Fields == new VideoSidecar(Visibility: file.Fields.Visibility) ? null : [UnfinishedTag],
            file.Fields.Trim is null ? file.Fields.Visibility : "private", // what is cut off is never published
            file.Filename
        );

    public async Task RunAsync(CancellationToken ct)
    {
        if (video.Tags.Contains(UnfinishedTag))
        {
            await SetFieldsAsync(file.Fields, ct);
        }

        var tracks = file.Files.Captions.Count > 0 ? await client.ListCaptionsAsync(video.Id, ct) : [];
        var present = tracks.Where(track => track.Origin == "owner").Select(track => track.Language);
        foreach (var (language, path) in file.Files.Captions.ExceptBy(present, each => each.Key, StringComparer.OrdinalIgnoreCase))
        {
            var label = file
                .Fields.CaptionLabels?.FirstOrDefault(each => LanguageTags.Normalize(each.Key) == LanguageTags.Normalize(language))
                .Value;
            await report.TryAsync(path, () => client.PutCaptionsAsync(video.Id, language, LocalFiles.ReadSmall(path), label, ct));
        }

        if (file.Files.Poster is { } poster && !video.CustomPoster)
        {
            await report.TryAsync(poster, () => client.PutPosterAsync(video.Id, LocalFiles.ReadSmall(poster), ct));
        }
    }

    private async Task SetFieldsAsync(VideoSidecar fields, CancellationToken ct)
    {
        if (fields.Trim is { } trim)
        {
            await TrimAsync(trim, ct);
        }

        if (fields.Chapters is { } chapters)
        {
            await client.SetChaptersAsync(video.Id, chapters, ct);
        }

        string[] tags = [.. (fields.Tags ?? []).Where(tag => tag != UnfinishedTag)];
        await client.UpdateVideoAsync(
            video.Id,
            new(fields.Title, fields.Description, tags, fields.Language, fields.Metadata, fields.Visibility, fields.AllowDownload),
            ct
        );
    }

    private async Task TrimAsync(SidecarTrim trim, CancellationToken ct)
    {
        await report.Print.WithProgressAsync($"Processing {file.Filename}", _ => client.WaitForVideoAsync(video.Id, ct));
        var versions = await client.ListVersionsAsync(video.Id, ct);
        if (versions[0].Status == "failed" || new SidecarTrim(versions[0].Start, versions[0].End) != trim)
        {
            versions = await client.TrimAsync(video.Id, trim.Start, trim.End, ct);
        }

        if (versions[0].Job is { Kind: not "optimize" } job)
        {
            await report.Print.WithProgressAsync($"Trimming {file.Filename}", _ => client.WaitForJobAsync(job.Id, ct));
        }

        foreach (var whole in (await client.ListVersionsAsync(video.Id, ct)).Where(version => version.Status == "replaced"))
        {
            await client.DeleteVersionAsync(video.Id, whole.Version, ct); // viewers could load it
        }
    }
}
