using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using Aspire.Hosting.Testing;

namespace AppHost.Tests;

/// <summary>Tests the dashboard commands, with one replica of each service.</summary>
public sealed class CommandTests
{
    [Fact]
    [Trait("Category", "Long")]
    public async Task A_platform_whose_data_were_deleted_is_empty_and_takes_videos_again()
    {
        await using var run = await AppHostRun.CreateAsync(
            ["--Replicas:upload-api=1", "--Replicas:streaming-api=1", "--Replicas:processing-worker=1", "--Replicas:storage-node=1"],
            _ => { },
            Ct
        );
        await run.StartAsync(Ct);
        var sample = await CommandAsync(run, "load-sample");
        using var http = run.Application.CreateHttpClient("gateway", "http");
        var playlist = new Uri(sample[(sample.LastIndexOf('(') + 1)..^1]).PathAndQuery;
        Assert.StartsWith("#EXTM3U", await http.GetStringAsync(playlist, Ct), StringComparison.Ordinal);
        Assert.Contains("0 failed jobs", await CommandAsync(run, "replay-dead-letters"), StringComparison.Ordinal);

        await CommandAsync(run, "delete-all-data");
        await run.HealthyAsync(Ct);
        using var gone = await http.GetAsync(playlist, Ct);
        Assert.Equal(404, (int)gone.StatusCode);
        await CommandAsync(run, "load-sample");

        var node = await CommandAsync(run, "decommission", "storage-node-1");
        Assert.Contains("can be stopped", node, StringComparison.Ordinal);
        await CommandAsync(run, "drain", "processing-worker-1");
        await Poll.UntilAsync(
            () => http.GetStringAsync("/workers", Ct),
            pool => pool.Contains("OFFLINE", StringComparison.Ordinal), // it claims nothing more
            Timely.Within(20),
            "the drained worker"
        );
    }

    /// <returns>The command's result, or its message if it has none.</returns>
    private static async Task<string> CommandAsync(AppHostRun run, string command, string resource = "gateway")
    {
        var result = await run.Application.ResourceCommands.ExecuteCommandAsync(resource, command, Ct);
        Assert.True(result.Success, $"{command}: {result.Message}");
        return result.Data?.Value ?? result.Message ?? "";
    }
}
