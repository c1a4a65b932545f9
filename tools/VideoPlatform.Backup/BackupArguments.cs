using System.Collections.Frozen;
using System.Globalization;

namespace VideoPlatform.Backup;

/// <summary>Ends the program with a message for the operator.</summary>
internal sealed class CommandException(string message, int exitCode = CommandException.Failed) : Exception(message)
{
    public const int Failed = 1;
    public const int WrongArguments = 2;

    public int ExitCode => exitCode;
}

/// <summary>A command with its options, as <c>help.txt</c> describes them.</summary>
internal sealed class BackupArguments
{
    /// <summary>The options of each command. Those with an equals sign take a value.</summary>
    private static readonly FrozenDictionary<string, string[]> _commands = new Dictionary<string, string[]>
    {
        ["backup"] = ["--keep=", "--dry-run"],
        ["restore"] = ["--at=", "--replace", "--damaged", "--dry-run"],
        ["verify"] = ["--at=", "--content", "--repair", "--from="],
        ["preflight"] = [],
    }.ToFrozenDictionary();

    private static readonly string[] _common = ["--state=", "--endpoints="];

    private readonly Dictionary<string, string> _options = [];

    /// <exception cref="CommandException">An argument is unknown or has no value.</exception>
    public BackupArguments(IEnumerable<string> arguments)
    {
        Queue<string> rest = new(arguments);
        if (!rest.TryDequeue(out var command) || !_commands.TryGetValue(command, out var options))
        {
            throw Wrong($"'{command}' is no command: use {string.Join(", ", _commands.Keys)}.");
        }

        Command = command;
        while (rest.TryDequeue(out var argument))
        {
            if (!argument.StartsWith("--", StringComparison.Ordinal))
            {
                Place = Place is null ? argument : throw Wrong($"There can be only one place, not {Place} and {argument}.");
            }
            else if (options.Contains(argument))
            {
                _options[argument] = "";
            }
            else if (options.Concat(_common).Contains($"{argument}="))
            {
                _options[argument] = rest.TryDequeue(out var value) ? value : throw Wrong($"{argument} needs a value.");
            }
            else
            {
                throw Wrong($"{command} has no option {argument}.");
            }
        }
    }

    public string Command { get; }

    /// <summary>Where the backups are, or <see langword="null"/> if none is given.</summary>
    public string? Place { get; }

    public string PlaceOrFail => Place ?? throw Wrong($"Say where the backups are: {Command} FOLDER, or s3://BUCKET/PREFIX.");

    public bool Has(string option) => _options.ContainsKey(option);

    public string? Value(string option) => _options.GetValueOrDefault(option);

    /// <returns>The option's value from 1 on, or <see langword="null"/> if it is not given.</returns>
    public int? Number(string option) =>
        Value(option) is not { } text ? null
        : int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number > 0 ? number
        : throw Wrong($"{option} is {text}, which is not a number from 1 on.");

    private static CommandException Wrong(string message) => new($"{message} See --help.", CommandException.WrongArguments);
}
