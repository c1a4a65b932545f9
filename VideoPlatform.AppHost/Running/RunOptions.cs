using System.Net;
using System.Net.Sockets;
using VideoPlatform.AppHost.Servers;
using VideoPlatform.AppHost.State;

namespace VideoPlatform.AppHost.Running;

/// <summary>
/// The command line of a run. Everything else is a setting: <c>--Replicas:processing-worker=4</c>, an environment variable, or
/// appsettings.json.
/// </summary>
internal static class RunOptions
{
    /// <summary>Translates the options into settings, and gives the dashboard its default addresses.</summary>
    public static DistributedApplicationOptions Parse(string[] args)
    {
        if (args.Contains("--help"))
        {
            using StreamReader help = new(typeof(RunOptions).Assembly.GetManifestResourceStream("help.txt")!);
            Console.Write(help.ReadToEnd());
            Environment.Exit(0);
        }

        args = [.. FromFormerNames(args), .. args];
        var ephemeral = false;
        List<string> settings = [];
        for (var i = 0; i < args.Length; i++)
        {
            string Value() =>
                ++i < args.Length ? args[i] : throw new DistributedApplicationException($"{args[i - 1]} needs a value. See --help.");
            switch (args[i])
            {
                case "--ephemeral":
                    ephemeral = true;
                    settings.RemoveAll(setting => setting.StartsWith($"--{StateFolder.Setting}=", StringComparison.OrdinalIgnoreCase));
                    settings.Add("--DcpPublisher:RandomizePorts=true");
                    break;
                case "--state":
                    settings.Add($"--{StateFolder.Setting}={Path.GetFullPath(Value())}");
                    break;
                case "--endpoints":
                    settings.Add($"--{StartReport.FileSetting}={Path.GetFullPath(Value())}");
                    break;
                case "--minimal":
                    settings.Add($"--{Replicas.MinimalSetting}=true");
                    break;
                case "--mediamtx":
                    settings.Add($"--{MediaMtxServer.Setting}=true");
                    break;
                case "--containers":
                    settings.Add($"--{ServerProcesses.ContainersSetting}=true");
                    break;
                default:
                    settings.Add(args[i]);
                    break;
            }
        }

        // The later option chooses the folder. One that the user has named is never deleted.
        if (ephemeral && !settings.Exists(setting => setting.Contains(StateFolder.Setting, StringComparison.OrdinalIgnoreCase)))
        {
            settings.InsertRange(0, [$"--{StateFolder.Setting}={StateFolder.CreateTemporary()}", $"--{StateFolder.TemporarySetting}=true"]);
        }

        // Values that "dotnet run" reads from the launch profile, for programs that are started in another way.
        (string Name, string Value)[] profile =
        [
            ("DOTNET_ENVIRONMENT", "Development"),
            ("ASPIRE_ALLOW_UNSECURED_TRANSPORT", "true"), // all addresses are loopback addresses
            ("ASPIRE_VERSION_CHECK_DISABLED", "true"), // it searches NuGet at the start
            .. FixedPorts.OfDashboard.Select(each => (each.Setting, Loopback(each.Port, ephemeral))),
        ];
        settings.InsertRange(
            0, // the command line takes precedence
            profile
                .Where(variable => ephemeral || Environment.GetEnvironmentVariable(variable.Name) is null or "")
                .Select(variable =>
                    variable.Name == "DOTNET_ENVIRONMENT" ? $"--environment={variable.Value}" : $"--{variable.Name}={variable.Value}"
                )
        );
        return new() { Args = [.. settings] };
    }

    /// <summary>Translates the settings of the first release, from the command line or the environment, into options.</summary>
    private static List<string> FromFormerNames(string[] args)
    {
        // The configuration would take the argument after a flag for its value.
        string[] settings = [.. args.Where(arg => arg is not ("--ephemeral" or "--containers" or "--minimal" or "--mediamtx"))];
        var given = new ConfigurationBuilder().AddEnvironmentVariables().AddCommandLine(settings).Build();
        string[] Option(string name, string option) => given[name] is { Length: > 0 } value ? [option, value] : [];
        return
        [
            .. given.GetValue<bool>("LocalHosting:Ephemeral") ? (string[])["--ephemeral"] : [],
            .. Option("LocalHosting:StateFolder", "--state"),
            .. Option("LocalHosting:EndpointsFile", "--endpoints"),
            .. Option("LocalHosting:LongestRestartDelaySeconds", "--Restart:MaxDelaySeconds"),
        ];
    }

    private static string Loopback(int port, bool ephemeral)
    {
        if (!ephemeral)
        {
            return $"http://127.0.0.1:{port}";
        }

        using TcpListener free = new(IPAddress.Loopback, 0);
        free.Start();
        return $"http://{free.LocalEndpoint}";
    }
}
