using System.Net;
using System.Net.NetworkInformation;
using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using Aspire.Hosting.Testing;
using Microsoft.AspNetCore.Builder;
using Testing.Media;

namespace AppHost.Tests;

/// <summary>Tests how the AppHost runs the ingest. Live.Tests has the tests of its behaviour.</summary>
public sealed class IngestTests
{
    [Fact]
    public async Task The_ingest_listens_on_loopback_and_accepts_a_push_at_the_address_that_it_shows()
    {
        TaskCompletionSource<string> asked = new();
        await using var api = LocalServer.Create();
        api.Run(async context => asked.TrySetResult($"{context.Request.Path} {(await context.Request.ReadFormAsync(Ct))["name"]}"));
        await api.StartAsync(Ct);
        await using var run = await AppHostRun.CreateAsync(
            [],
            builder =>
            {
                builder.KeepOnly("ingest");
                builder.CreateResourceBuilder<ProjectResource>("ingest").WithEnvironment("LIVE_API", new Uri(api.Urls.Single()).Authority);
            },
            Ct
        );
        await run.StartAsync(Ct);

        var port = run.Application.GetEndpoint("ingest", "rtmp").Port;
        var healthy = await run.Application.ResourceNotifications.WaitForResourceHealthyAsync("ingest", Ct);
        var url = Assert.Single(healthy.Snapshot.Urls).Url;
        Assert.Equal($"rtmp://127.0.0.1:{port}/live", url);
        var listener = Assert.Single(IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners(), each => each.Port == port);
        Assert.Equal(IPAddress.Loopback, listener.Address);

        await Tool.CheckedAsync(
            "ffmpeg",
            ["-v", "error", .. Sources.Inputs(Sources.Sine(1)), "-c:a", "aac", "-f", "flv", $"{url}/one?key=k"]
        );
        Assert.Equal("/ingest/publish one", await asked.Task.WaitAsync(Timely.Within(5), Ct));
    }
}
