using VideoPlatform.Cli.Moving;
using static VideoPlatform.Cli.Commands.SharedInputs;

namespace VideoPlatform.Cli.Commands;

internal static class LibraryCommands
{
    public static Command Upload()
    {
        Argument<string[]> sources = new("source")
        {
            Description = "Files, folders or URLs; or - for standard input",
            Arity = ArgumentArity.OneOrMore,
        };
        Option<bool> wait = new("--wait") { Description = "Wait until the videos are ready" };
        Option<bool> again = new("--again") { Description = "Also upload what is there already" };
        Option<bool> dryRun = new("--dry-run") { Description = "Only list what each file would become, and why one is left out" };
        sources.Validators.Add(given =>
        {
            if (given.Tokens is [{ Value: "-" }])
            {
                return;
            }

            if (given.Tokens.Any(token => token.Value == "-"))
            {
                given.AddError("Upload standard input (-) without other sources.");
                return;
            }

            // A misspelled --visibility must not publish the other files.
            if (given.Tokens.FirstOrDefault(token => token.Value.StartsWith('-') && !Path.Exists(token.Value)) is { } unknown)
            {
                given.AddError($"There is no option {unknown.Value}.");
            }
        });
        return CommandCall.Define(
            "upload",
            "Upload videos with the captions and metadata beside them; run it again to continue",
            [sources, wait, again, dryRun, Title, Description, Tags, Visibility],
            (call, ct) =>
            {
                MoveReport report = new(call.Print);
                NewVideo overrides = new(call.Get(Title), call.Get(Description), call.Get(Tags), call.Get(Visibility));
                if (call.Get(sources) is ["-"])
                {
                    return call.Get(dryRun)
                        ? throw new ExitException(ExitStatus.Usage, "A dry run cannot read standard input.")
                        : report.ConcludeAsync(
                            new LibraryUpload(call.Client, report, overrides, again: true).RunInputAsync(call.Get(wait), ct)
                        );
                }

                var client =
                    !call.Get(dryRun) ? call.Client
                    : call.Get(again) ? null
                    : ClientIfLoggedIn(call);
                return report.ConcludeAsync(RunAsync());

                async Task RunAsync()
                {
                    LocalLibrary local = new(report, overrides);
                    await local.ReadAsync(call.Get(sources));
                    await (
                        call.Get(dryRun)
                            ? new DryRun(client, report).RunAsync(local, ct)
                            : new LibraryUpload(call.Client, report, overrides, call.Get(again)).RunAsync(local, call.Get(wait), ct)
                    );
                }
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
                MoveReport report = new(call.Print) { PrintsTokens = false };
                return report.ConcludeAsync(new LibraryExport(call.Client, report, call.Get(folder)).RunAsync(ct));
            }
        );
    }

    private static VideoPlatformClient? ClientIfLoggedIn(CommandCall call)
    {
        try
        {
            return call.Client;
        }
        catch (ExitException missing) when (missing.Status == ExitStatus.Unauthorized)
        {
            return null;
        }
    }
}
