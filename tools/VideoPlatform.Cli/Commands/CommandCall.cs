namespace VideoPlatform.Cli.Commands;

/// <summary>One run of a command: its arguments, its platform and its output.</summary>
internal sealed class CommandCall(ParseResult parsed)
{
    public static Option<bool> Json { get; } = new("--json") { Description = "Print the result as JSON", Recursive = true };

    public static Option<ushort?> RetrySeconds { get; } =
        new("--retry-seconds")
        {
            Description = "How long to retry a request [default: 120 for upload and export, else 10]",
            Recursive = true,
        };

    public Printer Print { get; } = new(parsed.GetValue(Json));

    public VideoPlatformClient Client => field ??= Connect(SavedLogin.Current());

    public static Command Define(string name, string description, Symbol[] inputs, Func<CommandCall, CancellationToken, Task> run)
    {
        Command command = new(name, description);
        inputs.OfType<Argument>().ToList().ForEach(command.Add);
        inputs.OfType<Option>().ToList().ForEach(command.Add);
        command.SetAction(
            async (result, ct) =>
            {
                CommandCall call = new(result);
                try
                {
                    await run(call, ct);
                    return (int)ExitStatus.Done;
                }
                catch (Exception failure) when (ExitException.StatusOf(failure) is not null)
                {
                    return (int)call.Print.Fail(failure);
                }
            }
        );
        return command;
    }

    public T Get<T>(Argument<T> argument) => parsed.GetValue(argument)!;

    /// <returns>The type's default if the option is absent, also for a list.</returns>
    public T? Get<T>(Option<T> option) => parsed.GetResult(option) is null ? default : parsed.GetValue(option);

    public VideoPlatformClient Connect(SavedLogin login) =>
        login.ApiKey.All(each => each is > ' ' and <= '~')
            ? Connect(login.Url, login.ApiKey)
            : throw new ExitException(ExitStatus.Unauthorized, "The API key contains a space or another invalid character.");

    public VideoPlatformClient Connect(Uri url, string? apiKey = null, string? token = null)
    {
        var seconds = (int?)Get(RetrySeconds) ?? (parsed.CommandResult.Command.Name is "upload" or "export" ? 120 : 10);
        return new(
            new()
            {
                Endpoint = url,
                ApiKey = apiKey,
                Token = token,
                RetryFor = TimeSpan.FromSeconds(seconds),
            }
        );
    }
}
