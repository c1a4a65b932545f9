using static AppHost.Tests.Releases.Surface;

namespace AppHost.Tests.Releases;

/// <summary>
/// Finds scripts, flags, variables and the settings without an options class, where the code reads them. Help texts do not count.
/// </summary>
internal static class CommandSurface
{
    private const string Flag = "(?<it>--[a-z][a-z-]*)";

    /// <summary>A variable that has a default, or is read from a deployment's .env.</summary>
    private const string ScriptVariable = @"\$\{(?<it>[A-Z]\w+):?[-?=+]|\$\(value (?<it>[A-Z]\w+)";

    /// <summary>The projects that read a command's arguments.</summary>
    private static readonly (string Command, string Project)[] _programs =
    [
        ("run", "VideoPlatform.AppHost"),
        ("run", "LocalHosting"), // in 3dc216e
        ("test", "TestRun"),
        ("bench/run", "Bench"),
        ("smart-client", "Smart.Client"),
    ];

    public static IEnumerable<Promise> Of(Checkout version) =>
        [.. ScriptsOf(version), .. FlagsOf(version), .. BackupFlagsOf(version), .. SettingsOf(version)];

    /// <summary>Settings ignore case.</summary>
    public static Promise Setting(string name) =>
        name.ToLowerInvariant().Split(':', 2) is [var section, var key]
            ? new($"settings {section}", key)
            : new("settings", name.ToLowerInvariant());

    private static List<Promise> ScriptsOf(Checkout version)
    {
        List<Promise> found = [];
        foreach (
            var file in version.Files.Where(path => Pattern(@"^((scripts|deploy|bench)/)?([\w-]+(\.sh)?|compose\.yaml)$").IsMatch(path))
        )
        {
            var text = version.Read(file);
            var code = Pattern(@"(^|\s)#.*").Replace(text, "");
            var variables = Find(Path.GetExtension(file) == ".yaml" ? @"\$\{(?<it>\w+)" : ScriptVariable, code)
                .Where(name => name != "HOME" && !name.StartsWith("DOTNET_", StringComparison.Ordinal)); // not the platform's own
            found.AddRange(
                variables.Select(name => new Promise(Path.GetDirectoryName(file) == "deploy" ? "variables deploy" : "variables", name))
            );
            if (text.StartsWith("#!", StringComparison.Ordinal))
            {
                var words = Find(@"^ +((?<it>[a-z-]+)( \| )?)+\)", Find(@"^case \$\{?1(?<it>[\s\S]*?)^esac", code));
                var flags = Find($"""([=!]= [*" ]*|\bhas ){Flag}|^ +({Flag}( \| )?)+\)""", code);
                found.AddRange([new("scripts", file), .. words.Concat(flags).Select(flag => new Promise($"command {file}", flag))]);
            }
        }

        return found;
    }

    private static IEnumerable<Promise> FlagsOf(Checkout version) =>
        from program in _programs
        from flag in Find($"""(case |== |is |or |Contains\()"{Flag}"|"{Flag}"(\] =| =>)""", CodeOf(version.SourcesOf(program.Project)))
        select new Promise($"command {program.Command}", flag);

    /// <summary>The backup tool has a list for each command, and one that they share.</summary>
    private static IEnumerable<Promise> BackupFlagsOf(Checkout version) =>
        from list in Pattern("""(?:\["(\w+)"\]|_(common)) =\s+\[([^\]]*)\]""").Matches(CodeOf(version.SourcesOf("VideoPlatform.Backup")))
        from flag in Find(Flag, list.Groups[3].Value)
        select new Promise($"command backup-tool {list.Groups[1]}{list.Groups[2]}", flag);

    private static IEnumerable<Promise> SettingsOf(Checkout version)
    {
        var code = CodeOf(version.ProductFiles(".cs").Select(version.Read));
        var manifest = version.Files.Where(file => Path.GetFileName(file) == "aspire-manifest.json").Select(version.Read);
        IEnumerable<string> Named(string section, string calls) =>
            Find($@"({calls})\(\s*""(?<it>[\w-]+)""", code).Select(name => $"{section}:{name}");
        return Find(
                @"(onfiguration\[|\.GetValue(<[\w?]+>)?\(|Setting = )""(?<it>\w+(:\w+)*)""|""(?<it>([A-Z]\w+|transcoder)(:\w+)+)""",
                code
            )
            .Where(name => name.Split(':')[0] is not ("AppHost" or "DcpPublisher" or "Publishing")) // Aspire's own
            .Concat(Named("Replicas", @"\.Count"))
            .Concat(Find(@"""(?<it>[\w-]+)"": \{\s+""type"": ""parameter", manifest).Select(name => $"Parameters:{name}"))
            .Concat(Named("ConnectionStrings", "GetConnectionString|AddDatabase|AddRabbitMQ|AddS3"))
            .Select(Setting);
    }

    private static string CodeOf(IEnumerable<string> sources) => Pattern("(^| )//.*").Replace(string.Join('\n', sources), "");
}
