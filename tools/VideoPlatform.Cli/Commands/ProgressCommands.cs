using static VideoPlatform.Cli.Commands.SharedInputs;

namespace VideoPlatform.Cli.Commands;

internal static class ProgressCommands
{
    public static Command All() =>
        new("progress", "See or clear what you have watched")
        {
            CommandCall.Define("list", "List where you have stopped, the last video first", [Limit], async (call, ct) =>
                call.Print.Table(
                    await call.Client.ListProgressAsync(ct).Take(call.Get(Limit) ?? int.MaxValue).ToListAsync(ct),
                    ["VIDEO", "SECONDS", "FINISHED"],
                    video => [video.VideoId, Math.Round(video.Position), video.IsFinished ? "yes" : "no"]
                )
            ),
            CommandCall.Define("clear", "Delete your progress", [], (call, ct) => call.Client.ClearProgressAsync(ct)),
            CommandCall.Define("off", "Delete your progress, and keep none", [], (call, ct) => call.Client.SwitchProgressAsync(false, ct)),
            CommandCall.Define("on", "Keep your progress again", [], (call, ct) => call.Client.SwitchProgressAsync(true, ct)),
        };
}
