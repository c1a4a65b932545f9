using System.Text.Json;

namespace AppHost.Tests;

/// <summary>Runs the AppHost as a separate process, as a user would.</summary>
internal sealed class AppHostProcess : IAsyncDisposable
{
    private static readonly TimeSpan _startWithin = TimeSpan.FromMinutes(4);
    private static readonly TimeSpan _endWithin = TimeSpan.FromMinutes(1);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("apphost-");
    private readonly PortBlock _ports = PortBlock.Reserve();
    private readonly ProductProcess _process;

    public AppHostProcess(params IEnumerable<string> args)
        : this(Program, args, []) { }

    /// <param name="program">Can be the AppHost of another version.</param>
    /// <param name="environment">Variables for it and for everything that it starts.</param>
    public AppHostProcess(string program, IEnumerable<string> args, IEnumerable<(string Name, string Value)> environment) =>
        _process = new(program, ["--Containers=false", _ports.Setting, "--endpoints", EndpointsFile, .. args], environment);

    public static string Program => Repository.ProgramOf("VideoPlatform.AppHost");

    public string Output => _process.Output;

    public string EndpointsFile => Path.Combine(_folder.FullName, "endpoints.json");

    /// <summary>The dashboard has fixed ports, unless the environment sets others.</summary>
    public static IEnumerable<(string Name, string Value)> FreeDashboardPorts() =>
        [
            ("ASPNETCORE_URLS", $"http://127.0.0.1:{FreePorts.Tcp()}"),
            ("ASPIRE_DASHBOARD_OTLP_ENDPOINT_URL", $"http://127.0.0.1:{FreePorts.Tcp()}"),
            ("ASPIRE_RESOURCE_SERVICE_ENDPOINT_URL", $"http://127.0.0.1:{FreePorts.Tcp()}"),
        ];

    /// <returns>The address of each resource, once everything is healthy.</returns>
    public async Task<IReadOnlyDictionary<string, string>> HealthyAsync()
    {
        await Poll.UntilAsync(
            () => (Healthy: File.Exists(EndpointsFile), _process.HasExited, Output),
            now => now.Healthy || now.HasExited,
            _startWithin,
            "a healthy platform"
        );
        Assert.False(_process.HasExited, Output);
        return JsonSerializer
            .Deserialize<Dictionary<string, JsonElement>>(await File.ReadAllTextAsync(EndpointsFile))!
            .Where(entry => entry.Value.ValueKind == JsonValueKind.String) // the others are lists of replicas
            .ToDictionary(entry => entry.Key, entry => entry.Value.GetString()!);
    }

    public Task SignalAsync(string signal) => _process.SignalAsync(signal);

    /// <summary>Does not wait for the end of the output, which processes of a killed AppHost can keep open.</summary>
    public async Task<int> ExitAsync()
    {
        await Poll.UntilAsync(() => (_process.HasExited, Output), now => now.HasExited, _endWithin, "the end of the AppHost");
        return _process.ExitCode;
    }

    public async ValueTask DisposeAsync()
    {
        if (!_process.HasExited)
        {
            await SignalAsync("TERM");
            await ExitAsync();
        }

        await _process.DisposeAsync();
        _folder.Delete(recursive: true);
        _ports.Dispose();
    }
}
