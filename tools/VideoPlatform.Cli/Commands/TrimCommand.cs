using System.Globalization;
using static VideoPlatform.Cli.Commands.SharedInputs;

namespace VideoPlatform.Cli.Commands;

internal static class TrimCommand
{
    private static readonly Option<double?> _start = new("--start") { Description = "Seconds in the whole file; 0 alone undoes a trim" };
    private static readonly Option<double?> _end = new("--end") { Description = "Seconds in the whole file [default: its end]" };
    private static readonly Option<string[]> _cut = new("--cut") { Description = "Seconds to leave out, such as 61.5-64; can be repeated" };
    private static readonly Option<bool> _noCuts = new("--no-cuts") { Description = "Undo the cuts [default: keep them, without --cut]" };
    private static readonly Option<bool> _removeOlder = new("--remove-older") { Description = "Remove older versions and transcodes" };

    public static Command Define() =>
        CommandCall.Define(
            "trim",
            "Trim a video or cut from its middle, and list the caption cues that the cuts divide",
            [VideoId, _start, _end, _cut, _noCuts, _removeOlder],
            RunAsync
        );

    private static async Task RunAsync(CommandCall call, CancellationToken ct)
    {
        var (video, start, end) = (call.Get(VideoId), call.Get(_start), call.Get(_end));
        List<CutInfo> cuts = [.. (call.Get(_cut) ?? []).SelectMany(text => text.Split(',')).Select(CutOf)];
        var setsCuts = cuts.Count > 0 || call.Get(_noCuts);
        if (((start ?? end) is null && !setsCuts) || !double.IsFinite((start ?? 0) + (end ?? 0)))
        {
            throw new ExitException(ExitStatus.Usage, "Give --start, --end or --cut, in seconds.");
        }

        if (cuts.Count > 0 && call.Get(_noCuts))
        {
            throw new ExitException(ExitStatus.Usage, "Give either --cut or --no-cuts.");
        }

        TrimEdit edit = new(start, end, setsCuts ? cuts : null, call.Get(_removeOlder) ? true : null);
        var versions = await call.Client.TrimAsync(video, edit, ct);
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

    private static CutInfo CutOf(string text) =>
        text.Split('-') is [var first, var second] && SecondsOf(first) is { } start && SecondsOf(second) is { } end && start < end
            ? new(start, end)
            : throw new ExitException(ExitStatus.Usage, $"--cut takes a start and a later end in seconds, such as 61.5-64, not '{text}'.");

    private static double? SecondsOf(string text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var seconds) && double.IsFinite(seconds)
            ? seconds
            : null;
}
