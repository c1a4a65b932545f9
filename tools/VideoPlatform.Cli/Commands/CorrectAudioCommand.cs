using static VideoPlatform.Cli.Commands.SharedInputs;

namespace VideoPlatform.Cli.Commands;

internal static class CorrectAudioCommand
{
    private static readonly Option<bool> _undo = new("--undo") { Description = "Play the audio as the file has it again" };

    public static Command Define() =>
        CommandCall.Define(
            "correct-audio",
            "Correct a silent default track, and channels that cancel each other",
            [VideoId, _undo],
            RunAsync
        );

    private static async Task RunAsync(CommandCall call, CancellationToken ct)
    {
        var (video, undoes) = (call.Get(VideoId), call.Get(_undo));
        var versions = await (undoes ? call.Client.UndoAudioCorrectionAsync(video, ct) : call.Client.CorrectAudioAsync(video, ct));
        if (versions[0] is { Status: "processing", Job: { Kind: "ingest" } job })
        {
            await call.Print.WithProgressAsync("Making a new version", _ => call.Client.WaitForJobAsync(job.Id, ct));
            versions = await call.Client.ListVersionsAsync(video, ct);
        }

        var current = versions.First(version => version.Status == "current");
        var outcome =
            current.AudioCorrected ? "The audio is corrected."
            : undoes ? "The audio is as the file has it."
            : "No fault was found that can be corrected.";
        call.Print.Result(current, [outcome]);
    }
}
