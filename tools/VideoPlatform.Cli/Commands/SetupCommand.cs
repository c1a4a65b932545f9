namespace VideoPlatform.Cli.Commands;

internal static class SetupCommand
{
    private static readonly Option<string> _registration = new Option<string>("--registration")
    {
        Description = "Who can register",
    }.AcceptOnlyFromAmong("open", "invite", "closed");

    private static readonly Option<string> _progress = new Option<string>("--progress")
    {
        Description = "Whether viewers continue on other devices",
    }.AcceptOnlyFromAmong("on", "off");

    public static Command Define() =>
        CommandCall.Define("setup", "Show or choose who can register, and whether progress is kept", [_registration, _progress], RunAsync);

    private static async Task RunAsync(CommandCall call, CancellationToken ct)
    {
        SetupEdit edit = new(call.Get(_registration), call.Get(_progress) is { } choice ? choice == "on" : null);
        var setup = await (edit == new SetupEdit() ? call.Client.GetSetupAsync(ct) : call.Client.UpdateSetupAsync(edit, ct));
        call.Print.Fields(
            setup,
            ("registration", setup.IsRegistrationFixed ? $"{setup.Registration}, by the configuration" : setup.Registration),
            ("progress", setup.KeepsProgress ? "on" : "off"),
            ("done", string.Join(", ", setup.Done))
        );
    }
}
