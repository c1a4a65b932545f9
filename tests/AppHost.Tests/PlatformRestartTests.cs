using Npgsql;

namespace AppHost.Tests;

/// <summary>Starts a platform, kills it, starts it again on the same data and stops it, as a user would.</summary>
public sealed class PlatformRestartTests
{
    private static readonly TimeSpan _nothingLeftWithin = TimeSpan.FromSeconds(40);

    [Fact]
    [Trait("Category", "Long")]
    public async Task Data_outlive_a_killed_platform_and_no_process_does()
    {
        var state = Directory.CreateTempSubdirectory("videoplatform-life-");
        File.SetUnixFileMode(state.FullName, (UnixFileMode)0b111_001_001);
        string[] args =
        [
            "--state",
            state.FullName,
            "--DcpPublisher:RandomizePorts=true",
            "--Replicas:storage-node=1",
            "--Replicas:upload-api=1",
            "--Replicas:streaming-api=1",
            "--Replicas:processing-worker=1",
        ];
        await using (var first = new AppHostProcess(args))
        {
            await ExecuteAsync(state, await first.HealthyAsync(), "create table kept as select 42 as answer");

            await using var second = new AppHostProcess(args);
            Assert.Equal(2, await second.ExitAsync());
            Assert.Contains($"Another platform is using {state.FullName}", second.Output, StringComparison.Ordinal);

            await first.SignalAsync("KILL");
            await first.ExitAsync();
        }

        // Immediately: the new servers wait until those of the killed platform have ended.
        await using (var again = new AppHostProcess(args))
        {
            Assert.Equal(42, await ExecuteAsync(state, await again.HealthyAsync(), "select answer from kept"));
            await again.SignalAsync("TERM");
            Assert.Equal(0, await again.ExitAsync());
        }

        await Poll.UntilAsync(
            () => string.Join('\n', ProcessesOf(state)),
            left => left == "",
            _nothingLeftWithin,
            "no process of the platform"
        );
        state.Delete(recursive: true);
    }

    /// <summary>Finds processes with the platform's folder in their arguments or environment.</summary>
    private static IEnumerable<string> ProcessesOf(DirectoryInfo state) =>
        Directory
            .EnumerateDirectories("/proc")
            .Where(folder => int.TryParse(Path.GetFileName(folder), out var pid) && pid != Environment.ProcessId)
            .Select(folder => (Line: Read(folder, "cmdline"), Environment: Read(folder, "environ")))
            .Where(process =>
                process.Line.Contains(state.FullName, StringComparison.Ordinal)
                || process.Environment.Contains(state.FullName, StringComparison.Ordinal)
            )
            .Select(process => process.Line);

    private static string Read(string folder, string file)
    {
        try
        {
            return File.ReadAllText(Path.Combine(folder, file)).Replace('\0', ' ');
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return ""; // the process has ended or belongs to another user
        }
    }

    private static async Task<object?> ExecuteAsync(DirectoryInfo state, IReadOnlyDictionary<string, string> endpoints, string sql)
    {
        Uri server = new(endpoints["postgres"]);
        var password = await File.ReadAllTextAsync(Path.Combine(state.FullName, "secrets", "postgres-password"), Ct);
        await using var source = NpgsqlDataSource.Create(
            $"Host={server.Host};Port={server.Port};Username=postgres;Password={password};Database=videodb"
        );
#pragma warning disable CA2100 // Only the two constant statements of this test.
        await using var command = source.CreateCommand(sql);
#pragma warning restore CA2100
        return await command.ExecuteScalarAsync(Ct);
    }
}
