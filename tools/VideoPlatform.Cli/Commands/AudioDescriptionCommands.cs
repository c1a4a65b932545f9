using Lifecycle.Contracts.Captions;
using VideoPlatform.Cli.Folders;
using static VideoPlatform.Cli.Commands.SharedInputs;

namespace VideoPlatform.Cli.Commands;

internal static class AudioDescriptionCommands
{
    private static readonly Argument<string> _language = new("language") { Description = "Such as en or pt-BR" };
    private static readonly Argument<string> _file = new("file") { Description = "The complete mix: MP3, M4A, WAV, FLAC or Opus" };
    private static readonly Option<bool> _pending = new("--pending") { Description = "Only an upload that has not passed its checks" };

    public static Command All() =>
        new("audio-descriptions", "List, add or delete audio descriptions")
        {
            CommandCall.Define("list", "List a video's uploaded descriptions", [VideoId], ListAsync),
            CommandCall.Define("add", "Add or replace one, and wait until it is encoded", [VideoId, _language, _file], AddAsync),
            CommandCall.Define("delete", "Delete one", [VideoId, _language, _pending], DeleteAsync),
        };

    private static async Task ListAsync(CommandCall call, CancellationToken ct) =>
        call.Print.Table(
            await call.Client.ListAudioDescriptionsAsync(call.Get(VideoId), ct),
            ["LANGUAGE", "STATUS", "FILE", "REASON"],
            each => [each.Language, each.Status, each.Filename, each.Reason]
        );

    private static async Task AddAsync(CommandCall call, CancellationToken ct)
    {
        var (id, language, path) = (call.Get(VideoId), LanguageTags.Normalize(call.Get(_language)) ?? call.Get(_language), call.Get(_file));
        _ = LocalFiles.SizeOf(path); // refuses a pipe
        await call.Print.WithProgressAsync(Path.GetFileName(path), async _ =>
        {
            await call.Client.PutAudioDescriptionAsync(id, language, path, ct: ct);
            return await call.Client.WaitForAudioDescriptionAsync(id, language, ct);
        });
        await ListAsync(call, ct);
    }

    private static async Task DeleteAsync(CommandCall call, CancellationToken ct)
    {
        await call.Client.DeleteAudioDescriptionAsync(call.Get(VideoId), call.Get(_language), call.Get(_pending), ct);
        await ListAsync(call, ct);
    }
}
