using System.Text.Json.Nodes;
using Aspire.Hosting.ApplicationModel;

namespace EndToEnd.Tests;

/// <summary>Tests what the AppHost offers an operator. Commands that change the platform for good are in AppHost.Tests.</summary>
public sealed class Dashboard(Platform platform)
{
    /// <summary>scripts/backup finds the platform in that file.</summary>
    [Fact]
    public async Task The_start_s_report_has_the_gateway_s_address()
    {
        var file = Path.Combine(platform.StateFolder, "endpoints.json");
        await Poll.UntilAsync(() => File.Exists(file), Timely.Within(10), "the report");
        var reported = JsonNode.Parse(await File.ReadAllTextAsync(file, Ct))!;
        Assert.Equal(platform.Address("gateway"), new((string)reported["gateway"]!));
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task The_sample_video_s_link_plays()
    {
        var result = await platform.CommandAsync("gateway", "load-sample");
        var link = result.Data!.Value.Split('(')[^1].TrimEnd(')');
        Assert.StartsWith("#EXTM3U", await platform.Http.GetStringAsync(link, Ct), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_drained_worker_says_when_it_can_be_stopped()
    {
        await Pool.IdleAsync(platform);
        var (worker, pid) = (Platform.Workers[0], platform.Pid(Platform.Workers[0]));
        await platform.CommandAsync(worker, "drain");
        try
        {
            await Poll.UntilAsync(
                async () => (await platform.LogAsync(worker, Ct)).Contains("is drained and can be stopped", StringComparison.Ordinal),
                Timely.Within(20),
                "the drained worker's message"
            );
        }
        finally
        {
            await platform.CommandAsync(worker, KnownResourceCommands.RestartCommand);
            await platform.HealthyAgainAsync(worker, pid);
        }
    }
}
