using System.Net;
using System.Net.Sockets;
using Lifecycle.Store.Live;
using Live.Ingest.Rtmp;
using Live.Tests.Protocols;
using Live.Tests.Rtmp;
using Testing.Media;
using static Live.Tests.Rtmp.Messages;

namespace Live.Tests.Restreams;

/// <summary>Restreams through a real Live.Api and ingest. Every target is a loopback server of the test's own.</summary>
public sealed partial class RestreamTests(LiveFixture live) : IClassFixture<LiveFixture>
{
    private const string Allowed = "--webhooks:allowedHosts:0=localhost";
    private const string IsLive = "\"status\":\"live\"";

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Ffmpeg_receives_RTMP_and_another_server_RTMPS_beside_three_dead_targets()
    {
        var (certificate, secure, plain) = (new LoopbackCertificate(), FreePorts.Tcp(), FreePorts.Tcp());
        await using var server = await IngestHost.StartAsync([.. certificate.RtmpsSettings, $"--Rtmps:Port={secure}"]);
        using var viewer = await server.PlayAsync();
        var file = Path.Combine(Sources.NewFolder("restream"), "received.flv");
        await using OwnProcess ffmpeg = new(
            new(
                "ffmpeg",
                [.. $"-v warning -listen 1 -analyzeduration 1M -i rtmp://127.0.0.1:{plain}/app/abc -t 1 -c copy".Split(' '), file]
            )
        );
        await MediaMtxHost.ListensAsync(plain);
        using Socket closed = Bound(),
            silent = Bound();
        silent.Listen();

        var owner = await TargetOwner.OfStreamAsync(live);
        var hanging = await owner.AddAsync(UrlOf(silent));
        var down = await owner.AddAsync(UrlOf(closed));
        var refusing = await owner.AddAsync($"rtmp://localhost:{server.Port}/live", "other?key=wrong");
        var tls = await owner.AddAsync($"rtmps://localhost:{secure}/live");
        await owner.AddAsync($"rtmp://localhost:{plain}/app", "abc");
        await using var ingest = await IngestAsync(Allowed, $"--Restream:CaFile={certificate.CertificateFile}");
        using var worker = await WorkerAsync(ingest, owner);
        await using var push = Pushes.Loop(await Pushes.ClipAsync(), $"-f flv {ingest.UrlOf(owner.PushPath)}");

        await owner.UntilAsync(hanging, "connecting");
        await owner.UntilAsync(down, "ConnectionRefused");
        await owner.UntilAsync(refusing, "NetStream.Publish.Denied");
        await owner.UntilAsync(tls, IsLive);
        Assert.DoesNotMatch("Unexpected stream|App field", await ffmpeg.ExitedAsync());
        await Pushes.AssertDecodesAsync(file, "h264", "aac");
        var tags = await Pushes.NextTagsAsync(viewer);
        Assert.Equal(0u, tags[0].Timestamp);
        await Pushes.AssertDecodesAsync(tags, "h264", "aac");

        await owner.SendAsync("PATCH", refusing, new { key = $"other?key={IngestHost.Key}" });
        await owner.UntilAsync(refusing, IsLive);
        await owner.SendAsync("PATCH", tls, new { enabled = false });
        await viewer.ExpectAsync("NetStream.Play.UnpublishNotify");
        await live.Host.PutAsync(Requests.Status(owner.Id, "FAILED"), owner.Token);
        await owner.UntilAsync(refusing, "\"idle\"");
    }

    [Fact]
    public async Task A_target_that_stops_reading_is_connected_again_and_the_worker_misses_nothing()
    {
        using var listener = Bound();
        listener.Listen();
        var owner = await TargetOwner.OfStreamAsync(live);
        var slow = await owner.AddAsync(UrlOf(listener));
        await using var ingest = await IngestAsync(Allowed, "--Restream:MaxBacklogBytes=2000000");
        using var worker = await WorkerAsync(ingest, owner);
        using var publisher = await ingest.PublishAsync(owner.PushPath);
        await publisher.SendAsync(Control(RtmpType.SetChunkSize, 1 << 20));

        using (await AcceptAsync())
        {
            await owner.UntilAsync(slow, "more slowly", () => PassAsync(500_000));
        }

        using var again = await AcceptAsync();
        await owner.UntilAsync(slow, IsLive, () => PassAsync(10));

        async Task PassAsync(int bytes)
        {
            var frame = Video(0, "1701", bytes);
            await publisher.SendAsync(frame);
            AssertSame([frame], [await worker.NextAsync(RtmpType.Video)]);
        }

        async Task<Socket> AcceptAsync()
        {
            var socket = await listener.AcceptAsync(Ct).AsTask().WaitAsync(IngestHost.Within, Ct);
            await socket.SendAsync((byte[])[.. CallerTests.Handshake, .. CallerTests.Acceptance], Ct);
            return socket;
        }
    }

    [Fact]
    public async Task The_owner_is_warned_of_codecs_that_most_services_do_not_take_while_they_are_sent()
    {
        await using var server = await IngestHost.StartAsync();
        var owner = await TargetOwner.OfStreamAsync(live);
        var target = await owner.AddAsync($"rtmp://localhost:{server.Port}/live");
        await using var ingest = await IngestAsync(Allowed);
        using var worker = await WorkerAsync(ingest, owner);
        using var publisher = await ingest.PublishAsync(owner.PushPath);

        await owner.UntilAsync(target, $"{IsLive},\"error\":\"The audio is not AAC", () => SendAsync("1701", "91 4F707573"));
        await owner.UntilAsync(target, $"{IsLive},\"error\":\"The video is not H.264", () => SendAsync("91 61763031", "AF01"));
        await owner.UntilAsync(target, $"{IsLive}}}", () => SendAsync("1701", "AF01"));
        await owner.UntilAsync(target, "The audio is not AAC", () => SendAsync("1701", "2FFF")); // MP3

        Task SendAsync(string video, string audio) => publisher.SendAsync(Video(0, video), Audio(0, audio));
    }

    [Theory]
    [InlineData("--webhooks:allowPrivateTargets=false", "an address that is not public")]
    [InlineData(Allowed, "certificate is not trusted")]
    public async Task A_private_or_untrusted_server_never_gets_the_key(string setting, string reason)
    {
        var port = FreePorts.Tcp();
        await using var server = await IngestHost.StartAsync([.. new LoopbackCertificate().RtmpsSettings, $"--Rtmps:Port={port}"]);
        var owner = await TargetOwner.OfStreamAsync(live);
        var target = await owner.AddAsync($"rtmps://localhost:{port}/live");
        await using var ingest = await IngestAsync(setting);
        using var worker = await WorkerAsync(ingest, owner);
        using var publisher = await ingest.PublishAsync(owner.PushPath);
        await owner.UntilAsync(target, reason);
        Assert.Empty(server.Callbacks);
    }

    private static Socket Bound()
    {
        Socket socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return socket;
    }

    private static string UrlOf(Socket server) => $"rtmp://localhost:{((IPEndPoint)server.LocalEndPoint!).Port}/live";

    private Task<IngestHost> IngestAsync(params string[] settings) =>
        IngestHost.StartAsync([
            $"LiveApi={live.Host.Http.BaseAddress!.Authority}",
            $"Secret={LiveHost.PlaySecret}",
            "--Restream:SyncSeconds=0.2",
            "--Restream:RetrySeconds=0.1",
            .. settings,
        ]);

    private Task<RtmpClient> WorkerAsync(IngestHost ingest, TargetOwner owner) =>
        ingest.PlayAsync($"{owner.Id}?key={live.Host.Get<PlayKeys>().KeyOf(owner.Id)}");
}
