using static VideoPlatform.Cli.Commands.SharedInputs;

namespace VideoPlatform.Cli.Commands;

internal static class TrimCommand
{
    private static readonly Option<double?> _start = new("--start") { Description = "Seconds in the whole file; 0 alone undoes a trim" };
    private static readonly Option<double?> _end = new("--end") { Description = "Seconds in the whole file [default: its end]" };
    private static readonly Option<bool> _removeOlder = new("--remove-older") { Description = "Remove older versions and transcodes" };

    public static Command Define() =>
        CommandCall.Define(
            "trim",
            "Trim a video, and list the caption cues that the cuts divide",
            [VideoId, _start, _end, _removeOlder],
            RunAsync
        );

    private static async Task RunAsync(CommandCall call, CancellationToken ct)
    {
        var (video, start, end) = (call.Get(VideoId), call.Get(_start), call.Get(_end));
        if ((start ?? end) is null || !double.IsFinite((start ?? 0) + (end ?? 0)))
        {
            throw new ExitException(ExitStatus.Usage, "Give --start, --end or both, in seconds.");
        }

        var versions = await (
            call.Get(_removeOlder)
                ? call.Client.TrimAndRemoveOlderAsync(video, start, end, ct)
                : call.Client.TrimAsync(video, start, end, ct)
        );
        if (versions[0].Job is { Kind: "ingest" } job)
        {
            await call.Print.WithProgressAsync("Trimming", _ => call.Client.WaitForJobAsync(job.Id, ct));
        }

        var cues = await call.Client.ListDividedCuesAsync(video, ct: ct);
        if (cues.Count == 0)
        {
            call.Print.Result(cues, ["The video is trimmed. No cut divides a caption cue."]);
            return;
        }

        call.Print.Table(cues, ["LANGUAGE", "START", "END", "STATE", "DIVIDED CUE"], cue =>
            [cue.Language, cue.Start, cue.End, cue.Shown ? "shown" : "hidden", cue.Text]
        );
    }
}
