using System.Text.Json.Nodes;
using VideoPlatform.Cli.Folders;
using static VideoPlatform.Cli.Commands.SharedInputs;

namespace VideoPlatform.Cli.Commands;

internal static class VideoCommands
{
    public static Command List()
    {
        Option<string> search = new("--search") { Description = "Words in titles, descriptions, tags or captions" };
        Option<string> tag = new("--tag") { Description = "Only those with this tag" };
        Option<bool> shared = new("--shared") { Description = "Those that others have shared with you, instead of your own" };
        Option<Guid?> playlist = new("--playlist") { Description = "Only those in the playlist with this id" };
        return CommandCall.Define(
            "list",
            "List your videos",
            [search, tag, shared, playlist, Status, Visibility, Limit],
            async (call, ct) =>
            {
                VideoCriteria criteria = new(call.Get(search), call.Get(Status), call.Get(Visibility), call.Get(tag))
                {
                    Scope = call.Get(shared) ? "shared" : "own",
                    PlaylistId = call.Get(playlist),
                };
                call.Print.Table(
                    await call.Client.ListVideosAsync(criteria, ct).Take(call.Get(Limit) ?? int.MaxValue).ToListAsync(ct),
                    ["ID", "STATUS", "VISIBILITY", "DURATION", "TITLE"],
                    video => [video.Id, video.Status, video.Visibility, DurationOf(video), video.Name]
                );
            }
        );
    }

    public static Command Show() =>
        CommandCall.Define("show", "Show a video and its addresses", [VideoId], async (call, ct) =>
            Print(call, await call.Client.GetVideoAsync(call.Get(VideoId), ct))
        );

    public static Command Edit()
    {
        Option<string> language = new("--language") { Description = "Such as en or pt-BR" };
        Option<string> metadata = new("--metadata") { Description = "A JSON object to merge; null removes a key" };
        Option<bool?> download = new("--allow-download") { Description = "Whether viewers can download an MP4: true or false" };
        return CommandCall.Define(
            "edit",
            "Change a video's fields",
            [VideoId, Title, Description, Tags, Visibility, language, metadata, download],
            async (call, ct) =>
            {
                var merged = call.Get(metadata) is { } json ? FolderJson.Parse<JsonObject>(json, metadata.Name) : null;
                VideoEdit edit = new(
                    call.Get(Title),
                    call.Get(Description),
                    call.Get(Tags),
                    call.Get(language),
                    merged,
                    call.Get(Visibility),
                    call.Get(download)
                );
                if (edit == new VideoEdit())
                {
                    throw new ExitException(ExitStatus.Usage, "Name a field to change, such as --title.");
                }

                Print(call, await call.Client.UpdateVideoAsync(call.Get(VideoId), edit, ct));
            }
        );
    }

    public static Command Delete() => Batch("delete", "Move videos to the trash; 'vp restore' undoes it");

    public static Command Restore() => Batch("restore", "Restore deleted videos");

    public static Command Publish() =>
        CommandCall.Define("publish", "Let the members of a private recording's channel and courses watch it", [VideoId], (call, ct) =>
            call.Client.PublishRecordingAsync(call.Get(VideoId), ct)
        );

    private static Command Batch(string action, string description)
    {
        Argument<Guid[]> ids = new("video") { Description = "The videos' ids", Arity = ArgumentArity.OneOrMore };
        return CommandCall.Define(action, description, [ids], async (call, ct) =>
        {
            List<BatchOutcome> outcomes = [];
            foreach (var batch in call.Get(ids).Distinct().Chunk(100))
            {
                outcomes.AddRange(await call.Client.ChangeVideosAsync(batch, action: action, ct: ct));
            }

            call.Print.Table(outcomes, ["ID", "RESULT"], each => [each.Id, each.Status < 300 ? $"{action}d" : each.Detail]);
            if (outcomes.Count(each => each.Status >= 300) is > 0 and var failed)
            {
                throw new ExitException(ExitStatus.Failed, $"{failed} of {outcomes.Count} failed.");
            }
        });
    }

    private static TimeSpan? DurationOf(Video video) =>
        video.Duration is > 0 and var seconds ? TimeSpan.FromSeconds(Math.Round(seconds)) : null;

    private static void Print(CommandCall call, Video video) =>
        call.Print.Fields(
            video,
            ("id", video.Id),
            ("title", video.Name),
            ("description", video.Description),
            ("tags", string.Join(", ", video.Tags)),
            ("language", video.Language),
            ("first shown", video.OriginalDate?.ToString("yyyy-MM-dd")),
            ("metadata", video.Metadata is { Count: > 0 } metadata ? metadata.ToJsonString() : null),
            ("visibility", video.Visibility),
            ("status", video.Status),
            ("reason", video.Reason),
            ("warnings", string.Join(' ', video.Warnings.Select(each => each.Message))),
            ("to correct", video.Warnings.Any(each => each.IsCorrectable) ? $"vp correct-audio {video.Id}" : null),
            ("file", video.Filename),
            ("bytes", video.Size),
            ("duration", DurationOf(video)),
            ("renditions", string.Join(", ", video.Renditions.Select(each => each.Name))),
            ("captions", string.Join(", ", video.Captions.Select(each => each.Language))),
            ("watch", video.Playback?.Watch),
            ("hls", video.Playback?.Hls)
        );
}
