using System.CommandLine.Invocation;
using VideoPlatform.Cli;
using VideoPlatform.Cli.Commands;

RootCommand root = new("Uploads, edits and exports videos. Run 'vp login', or set VIDEOPLATFORM_URL and VIDEOPLATFORM_API_KEY.")
{
    CommandCall.Json,
    CommandCall.RetrySeconds,
    LoginCommands.LogIn(),
    LoginCommands.LogOut(),
    LibraryCommands.Upload(),
    VideoCommands.List(),
    VideoCommands.Show(),
    VideoCommands.Edit(),
    TrimCommand.Define(),
    CorrectAudioCommand.Define(),
    VideoCommands.Delete(),
    VideoCommands.Restore(),
    VideoCommands.Publish(),
    RetentionCommands.Trash(),
    RetentionCommands.Archive(),
    AudioDescriptionCommands.All(),
    SlideCommands.All(),
    CaptionCommands.All(),
    ShareCommands.All(),
    CourseCommands.All(),
    ProgressCommands.All(),
    ChannelCommands.All(),
    GroupCommands.All(),
    JobCommands.All(),
    LtiCommands.All(),
    LibraryCommands.Export(),
    MailCommand.Test(),
    SiteCommand.Define(),
    SetupCommand.Define(),
    RetentionCommands.All(),
    UserCommands.All(),
};

// A title or a file name can begin with @.
var parsed = root.Parse(args is [] ? ["--help"] : args, new() { ResponseFileTokenReplacer = null });
if (parsed.Action is ParseErrorAction)
{
    var errors = string.Join(' ', parsed.Errors.Select(error => error.Message));
    return (int)new Printer(args.Contains("--json")).Fail(new ExitException(ExitStatus.Usage, $"{errors} See --help."));
}

return await parsed.InvokeAsync(cancellationToken: CancellationToken.None);
