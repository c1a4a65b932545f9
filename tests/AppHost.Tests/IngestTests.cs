using System.Collections.Concurrent;
using System.Net;
using System.Net.NetworkInformation;
using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using Aspire.Hosting.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Testing.Media;

namespace AppHost.Tests;

/// <summary>Tests how the AppHost runs the ingest. Live.Tests has the tests of its behaviour.</summary>
public sealed class IngestTests
{
    [Fact]
    [Trait("Category", "Thorough")]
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
                builder.KeepOnly("ingest", "stream-play-secret");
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

    [Fact]
    [Trait("Category", "Long")]
    [Trait("Category", "MediaMtx")]
    public async Task RTMPS_SRT_and_WHIP_through_the_gateway_reach_the_ingest_and_listen_on_loopback()
    {
        ConcurrentQueue<string> asked = new();
        await using var api = LocalServer.Create();
        api.MapGet("/health", () => "ok");
        api.MapPost("/ingest/{call}", async (string call, HttpRequest request) =>
            asked.Enqueue(request.HasFormContentType && await request.ReadFormAsync(Ct) is var form ? $"{call} {form["key"]}" : call)
        );
        await api.StartAsync(Ct);
        LoopbackCertificate certificate = new();
        await using var run = await AppHostRun.CreateAsync(
            ["--mediamtx", .. certificate.RtmpsSettings],
            builder =>
            {
                builder.KeepOnly("ingest", "mediamtx", "gateway", "stream-play-secret");
                var address = new Uri(api.Urls.Single()).Authority;
                builder.CreateResourceBuilder<ProjectResource>("ingest").WithEnvironment("LIVE_API", address);
                var gateway = builder.CreateResourceBuilder<ExecutableResource>("gateway");
                Array.ForEach(LoneGateway.Upstreams, upstream => gateway.WithEnvironment(upstream, $"server {address};"));
            },
            Ct
        );
        await run.StartAsync(Ct);

        int[] ports = [PortOf("ingest", "rtmps"), .. "http read control srt ice".Split(' ').Select(name => PortOf("mediamtx", name))];
        var machine = IPGlobalProperties.GetIPGlobalProperties();
        IPEndPoint[] listeners = [.. machine.GetActiveTcpListeners(), .. machine.GetActiveUdpListeners()];
        Assert.All(ports, port => Assert.Contains(new(IPAddress.Loopback, port), listeners));

        const string Codecs = "-c:v libx264 -profile:v baseline -g 5 -c:a libopus -ac 2";
        var clip = await Sources.ClipAsync("protocols", "mkv", Sources.Picture("25", 2, size: "160x90"), Sources.Sine(2), Codecs);
        await PushAsync("tls", "ffmpeg", $"flv rtmps://127.0.0.1:{ports[0]}/live/one?key=tls", "-ca_file", certificate.CertificateFile);
        await PushAsync("srt", await Tool.WithSrtAsync(), $"mpegts srt://127.0.0.1:{ports[4]}?streamid=publish:live/two:key:srt");
        await PushAsync("whip", "ffmpeg", $"whip -authorization whip http://127.0.0.1:{PortOf("gateway", "http")}/live/three/whip");

        int PortOf(string resource, string endpoint) => run.Application.GetEndpoint(resource, endpoint).Port;

        async Task PushAsync(string key, string ffmpeg, string output, params string[] options)
        {
            var (_, messages) = await Tool.RunAsync(ffmpeg, ["-re", "-i", clip, .. options, .. $"-c copy -f {output}".Split(' ')]);
            Assert.Matches("frame= +50", messages);
            await Poll.UntilAsync(() => asked.Contains($"publish-done {key}"), Timely.Within(20), $"the end of the push with {key}");
        }
    }
}
