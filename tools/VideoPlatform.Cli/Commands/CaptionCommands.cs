using System.Text;
using Lifecycle.Contracts.Captions;
using VideoPlatform.Cli.Folders;
using VideoPlatform.Cli.Moving;
using static VideoPlatform.Cli.Commands.SharedInputs;

namespace VideoPlatform.Cli.Commands;

internal static class CaptionCommands
{
    private static readonly Argument<string> _language = new("language") { Description = "Such as en or pt-BR" };
    private static readonly Argument<string> _file = new("file") { Description = "SRT, WebVTT, ASS, SBV or TTML" };
    private static readonly Option<string> _label = new("--label") { Description = "The track's name in menus" };
    private static readonly Option<bool> _descriptions = new("--descriptions") { Description = "The track that the player speaks" };
    private static readonly Option<string> _owner = new("--owner") { Description = "For admins: an account's email address or id" };

    public static Command All() =>
        new("captions", "List, add, get, approve, delete or transcribe captions")
        {
            CommandCall.Define("list", "List a video's tracks", [VideoId, _descriptions], ListAsync),
            CommandCall.Define("add", "Add or replace a track", [VideoId, _language, _file, _label, _descriptions], AddAsync),
            CommandCall.Define("get", "Print a track as WebVTT", [VideoId, _language, _descriptions], GetAsync),
            CommandCall.Define(
                "approve",
                "Mark a track as reviewed, or publish a withheld one",
                [VideoId, _language, _descriptions],
                ApproveAsync
            ),
            CommandCall.Define("delete", "Delete a track", [VideoId, _language, _descriptions], DeleteAsync),
            CommandCall.Define("transcribe", "Start a job that makes automatic captions", [VideoId, _language], TranscribeAsync),
            CommandCall.Define("needed", "List videos without reviewed captions, the most watched first", [_owner, Limit], NeededAsync),
        };

    private static string TagOf(CommandCall call) =>
        call.Get(_descriptions) ? DescriptionTags.Of(call.Get(_language)) : call.Get(_language);

    private static async Task NeededAsync(CommandCall call, CancellationToken ct) =>
        call.Print.Table(
            await call.Client.ListVideosNeedingCaptionsAsync(call.Get(_owner), ct).Take(call.Get(Limit) ?? int.MaxValue).ToListAsync(ct),
            ["ID", "VIEWS", "CAPTIONS", "VISIBILITY", "TITLE"],
            video => [video.Id, video.Views, video.Reason, video.Visibility, video.Title]
        );

    private static async Task ListAsync(CommandCall call, CancellationToken ct)
    {
        var list = await call.Client.GetCaptionListAsync(call.Get(VideoId), ct);
        call.Print.Table(call.Get(_descriptions) ? list.Descriptions : list.Captions, ["LANGUAGE", "ORIGIN", "CUES", "LABEL"], track =>
            [track.Language, track.Origin, track.Cues, track.Label]
        );
        foreach (var track in list.Withheld)
        {
            call.Print.Line($"The track {track.Language} is withheld. {SidecarUpload.WithheldAs(track.Language)}");
        }
    }

    private static async Task ApproveAsync(CommandCall call, CancellationToken ct)
    {
        await call.Client.ApproveCaptionsAsync(call.Get(VideoId), TagOf(call), ct);
        await ListAsync(call, ct);
    }

    private static async Task AddAsync(CommandCall call, CancellationToken ct)
    {
        await call.Client.PutCaptionsAsync(call.Get(VideoId), TagOf(call), LocalFiles.ReadSmall(call.Get(_file)), call.Get(_label), ct);
        await ListAsync(call, ct);
    }

    private static async Task GetAsync(CommandCall call, CancellationToken ct)
    {
        using MemoryStream track = new();
        await call.Client.DownloadCaptionsAsync(call.Get(VideoId), TagOf(call), track, ct);
        var vtt = Encoding.UTF8.GetString(track.ToArray());
        if (Console.IsOutputRedirected && !call.Get(CommandCall.Json))
        {
            await using var output = Console.OpenStandardOutput(); // a file gets the exact bytes
            await output.WriteAsync(track.ToArray(), ct);
            return;
        }

        call.Print.Result(new { vtt }, vtt.Split('\n'));
    }

    private static async Task DeleteAsync(CommandCall call, CancellationToken ct)
    {
        await call.Client.DeleteCaptionsAsync(call.Get(VideoId), TagOf(call), ct);
        await ListAsync(call, ct);
    }

    private static async Task TranscribeAsync(CommandCall call, CancellationToken ct) =>
        JobCommands.Print(call, await call.Client.TranscribeAsync(call.Get(VideoId), call.Get(_language), ct));
}
