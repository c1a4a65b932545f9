using System.Globalization;

namespace AppHost.Tests.Deployments;

/// <summary>
/// Replaces the programs of a running platform, one process at a time. When a process ends, the AppHost starts the service's executable
/// again, with the same environment and port. A script in its place starts another version.
/// </summary>
/// <param name="state">The platform's state folder.</param>
/// <param name="endpoints">The address of each resource.</param>
internal sealed class ReplacedServices(PreviousVersion previous, string state, IReadOnlyDictionary<string, string> endpoints) : IDisposable
{
    private static readonly TimeSpan _readyWithin = TimeSpan.FromMinutes(2);

    private readonly HttpClient _http = new(FailedConnections.Of(new()));

    /// <summary>Restarts services together as this build's programs, and waits until they are ready.</summary>
    public Task UpgradeAsync(params (string Project, string Resource)[] services) =>
        ReplaceAsync(services, TestPrograms.DotnetRoot, project => Path.ChangeExtension(Repository.ProgramOf(project), null));

    /// <summary>Restarts upgraded services as the previous version's programs.</summary>
    public Task DowngradeAsync(params (string Project, string Resource)[] services) =>
        ReplaceAsync(services, previous.DotnetRoot, KeptProgramOf);

    /// <summary>Starts the previous version's program beside an upgraded service, with that one's settings.</summary>
    public ProductProcess StartPrevious((string Project, string Resource) service) =>
        new(
            $"{previous.ProgramOf(service.Project)}.dll",
            ["--urls", "http://127.0.0.1:0"],
            [
                .. Read($"/proc/{Find(service.Project, service.Resource).Pid}", "environ")
                    .Split('\0', StringSplitOptions.RemoveEmptyEntries)
                    .Select(variable => variable.Split('=', 2))
                    .Where(pair => pair[0] != "STATE_DIRECTORY")
                    .Select(pair => (pair[0], pair[1])),
                ("DOTNET_ROOT", previous.DotnetRoot),
                ("STATE_DIRECTORY", Directory.CreateDirectory($"{state}/data/previous-{service.Resource}").FullName),
            ]
        );

    public void Dispose() => _http.Dispose();

    private string KeptProgramOf(string project) => previous.ProgramOf(project) + PreviousVersion.KeptEnding;

    private async Task ReplaceAsync((string Project, string Resource)[] services, string dotnetRoot, Func<string, string> programOf)
    {
        foreach (var (project, resource) in services)
        {
            await StopAsync(project, resource, dotnetRoot, programOf(project));
        }

        foreach (var (project, resource) in services)
        {
            var program = programOf(project);
            await Poll.UntilAsync(() => Find(project, resource), now => now.Program == program, _readyWithin, $"{resource} as {program}");
            await Poll.UntilAsync(() => IsReadyAsync(resource), _readyWithin, $"a ready {resource}");
        }
    }

    private async Task StopAsync(string project, string resource, string dotnetRoot, string program)
    {
        var executable = previous.ProgramOf(project);
        if (!File.Exists(KeptProgramOf(project)))
        {
            File.Move(executable, KeptProgramOf(project)); // the running process keeps the file
        }

        var script = $"{executable}.new";
        await File.WriteAllTextAsync(script, $"#!/bin/sh\nexport DOTNET_ROOT='{dotnetRoot}'\nexec '{program}' \"$@\"\n", Ct);
        File.SetUnixFileMode(script, (UnixFileMode)0b111_101_101);
        File.Move(script, executable, overwrite: true);

        var pid = Find(project, resource).Pid;
        Assert.NotEqual(0, pid);
        await Signals.SendAsync("TERM", pid);
    }

    /// <summary>Finds a service's process. Its children, such as ffmpeg, have its environment, but other programs.</summary>
    /// <returns>The process id is 0 if there is none.</returns>
    private (int Pid, string Program) Find(string project, string resource) =>
        Directory
            .EnumerateDirectories("/proc")
            .Where(folder => int.TryParse(Path.GetFileName(folder), CultureInfo.InvariantCulture, out _))
            .Select(folder => (Folder: folder, Program: Read(folder, "cmdline").Split('\0')[0]))
            .Where(process =>
                Path.GetFileName(process.Program).StartsWith(project, StringComparison.Ordinal)
                && Read(process.Folder, "environ").Split('\0').Contains($"STATE_DIRECTORY={state}/data/{resource}", StringComparer.Ordinal)
            )
            .Select(process => (int.Parse(Path.GetFileName(process.Folder), CultureInfo.InvariantCulture), process.Program))
            .FirstOrDefault();

    private static string Read(string folder, string file)
    {
        try
        {
            return File.ReadAllText(Path.Combine(folder, file));
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return ""; // the process has ended or belongs to another user
        }
    }

    private async Task<bool> IsReadyAsync(string resource)
    {
        try
        {
            using var answer = await _http.GetAsync(new Uri($"{endpoints[resource].TrimEnd('/')}/ready"), Ct);
            return answer.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false; // it does not listen yet
        }
    }
}
