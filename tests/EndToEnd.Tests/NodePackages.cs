using System.Collections.Concurrent;
using System.Diagnostics;

namespace EndToEnd.Tests;

/// <summary>Installs real JavaScript clients from the committed lock files.</summary>
internal static class NodePackages
{
    private static readonly ConcurrentDictionary<string, Lazy<Task>> _installed = new(StringComparer.Ordinal);

    /// <summary>Installs the packages of each folder once.</summary>
    public static Task InstallAsync(string folder) =>
        _installed.GetOrAdd(folder, static each => new(() => RunAsync(each))).Value.WaitAsync(Ct);

    private static async Task RunAsync(string folder)
    {
        for (var attempt = 1; ; attempt++) // one retry, in case the package registry was slow
        {
            using var npm = Process.Start(
                new ProcessStartInfo("npm", ["ci", "--no-audit", "--no-fund"])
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
