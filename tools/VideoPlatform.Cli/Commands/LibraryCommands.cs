using VideoPlatform.Cli.Moving;
using static VideoPlatform.Cli.Commands.SharedInputs;

namespace VideoPlatform.Cli.Commands;

internal static class LibraryCommands
{
    public static Command Upload()
    {
        Argument<string[]> sources = new("source") { Description = "Files, folders or URLs", Arity = ArgumentArity.OneOrMore };
        Option<bool> wait = new("--wait") { Description = "Wait until the videos are ready" };
        Option<bool> again = new("--again") { Description = "Also upload what is there already" };
        sources.Validators.Add(given =>
        {
            // A misspelled --visibility must not publish the other files.
            if (given.Tokens.FirstOrDefault(token => token.Value.StartsWith('-') && !Path.Exists(token.Value)) is { } unknown)
            {
                given.AddError($"There is no option {unknown.Value}.");
            }
        });
        return CommandCall.Define(
            "upload",
            "Upload videos with the captions and metadata beside them; run it again to continue",
            [sources, wait, again, Title, Description, Tags, Visibility],
            (call, ct) =>
            {
                MoveReport report = new(call.Print);
                NewVideo overrides = new(call.Get(Title), call.Get(Description), call.Get(Tags), call.Get(Visibility));
                LibraryUpload upload = new(call.Client, report, overrides, call.Get(again));
                return report.ConcludeAsync(upload.RunAsync(call.Get(sources), call.Get(wait), ct));
            }
        );
    }

    public static Command Export()
    {
        Argument<string> folder = new("folder") { Description = "Is created if necessary" };
        return CommandCall.Define(
            "export",
            "Write your originals, captions, playlists and metadata as 'vp upload' reads them",
            [folder],
            (call, ct) =>
            {
                MoveReport report = new(call.Print);
                return report.ConcludeAsync(new LibraryExport(call.Client, report, call.Get(folder)).RunAsync(ct));
            }
        );
    }
}
