using System.Collections.Concurrent;
using System.Diagnostics;

namespace EndToEnd.Tests;

/// <summary>Installs real JavaScript clients from the committed lock files.</summary>
internal static class NodePackages
{
    /// <summary>Runs under a lock and keeps what is installed, because another test process can be using the same folder.</summary>
    private const string Install =
        "find node_modules/.package-lock.json -newer package-lock.json | grep -q . || npm ci --no-audit --no-fund";

    private static readonly ConcurrentDictionary<string, Lazy<Task>> _installed = new(StringComparer.Ordinal);

    /// <summary>Installs the packages of each folder once.</summary>
    public static Task InstallAsync(string folder) =>
        _installed.GetOrAdd(folder, static each => new(() => RunAsync(each))).Value.WaitAsync(Ct);

    private static async Task RunAsync(string folder)
    {
        for (var attempt = 1; ; attempt++) // one retry, in case the package registry was slow
        {
            using var npm = Process.Start(
                new ProcessStartInfo("flock", ["package-lock.json", "--command", Install])
                {
                    WorkingDirectory = folder,
                    RedirectStandardOutput = true,
                    RedirectStandardError = true,
                }
            )!;
            var (output, errors) = (npm.StandardOutput.ReadToEndAsync(), npm.StandardError.ReadToEndAsync());
            await npm.WaitForExitAsync();
            if (npm.ExitCode == 0)
            {
                return;
            }

            Assert.True(attempt < 2, $"npm ci: {await output}{await errors}");
        }
    }
}
