using System.Diagnostics;

namespace Live.Tests;

/// <summary>Runs the programs in docs/examples, as a reader would.</summary>
public sealed class ExampleTests(LiveFixture live) : IClassFixture<LiveFixture>
{
    private static readonly TimeSpan _within = TimeSpan.FromMinutes(3);

    [Fact]
    [Trait("Category", "Long")]
    public async Task The_consumer_of_stream_events_prints_what_happens()
    {
        ProcessStartInfo start = new("dotnet", ["run", Repository.PathOf("docs/examples/stream-events.cs"), live.Servers.RabbitMQ])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (
            var name in start
                .Environment.Keys.Where(name => name is "ArtifactsPath" || name.StartsWith("MSBUILD", StringComparison.OrdinalIgnoreCase))
                .ToList()
        )
        {
            start.Environment.Remove(name); // set by the test run, but not for a reader
        }

        using var process = Process.Start(start)!;
        try
        {
            ProcessOutput output = new(process);
            await output.MatchAsync("Listening", _within);
            var id = Requests.NewId();
            await live.Host.PostAsync(Requests.Stream(id));
            Assert.Contains("StreamProvisionRequested", (await output.MatchAsync($"^.*{id}.*", _within)).Value, StringComparison.Ordinal);
        }
        finally
        {
            process.Kill(entireProcessTree: true);
            await process.WaitForExitAsync(CancellationToken.None);
        }
    }
}
