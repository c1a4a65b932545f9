using System.Diagnostics;
using System.Text.Json.Nodes;
using Testing;

namespace Bench;

/// <summary>A platform that <c>./run</c> has started with temporary state. Disposing it sends SIGTERM, and waits for its end.</summary>
internal sealed class RunScript(Process run, string endpoints) : IAsyncDisposable
{
    public Uri Gateway => new((string)JsonNode.Parse(File.ReadAllText(endpoints))!["gateway"]!);

    /// <summary>Returns once everything is healthy.</summary>
    /// <param name="tree">The folder with the script.</param>
    /// <param name="environment">Variables, as <c>NAME=VALUE</c>.</param>
    public static async Task<RunScript> StartAsync(
        Session session,
        string tree,
        string[] environment,
        string[] options,
        CancellationToken ct
    )
    {
        var endpoints = Path.Combine(session.Scratch, "endpoints.json");
        File.Delete(endpoints);
        string[] arguments = [.. environment, Path.Combine(tree, "run"), "--ephemeral", "--endpoints", endpoints, .. options];
        var run = Process.Start(new ProcessStartInfo("env", arguments) { RedirectStandardOutput = true })!;
        var output = run.StandardOutput.ReadToEndAsync(CancellationToken.None);
        RunScript started = new(run, endpoints);
        try
        {
            while (!File.Exists(endpoints))
            {
                await Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System, ct);
                if (run.HasExited)
                {
                    throw new InvalidOperationException($"./run ended with {run.ExitCode}: {await output}");
                }
            }
            return started;
        }
        catch
        {
            await started.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (!run.HasExited)
        {
            await Signals.SendAsync("TERM", run.Id);
            await run.WaitForExitAsync(CancellationToken.None);
        }
        run.Dispose();
    }
}
