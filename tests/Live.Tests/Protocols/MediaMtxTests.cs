using System.Text.Json.Nodes;
using Live.Ingest.Rtmp;
using Live.Tests.Rtmp;
using Testing.Media;
using VideoPlatform.ServiceDefaults;

namespace Live.Tests.Protocols;

/// <summary>Pushes SRT and WHIP with ffmpeg through a real MediaMTX, and plays from the ingest as a worker does.</summary>
[Trait("Category", "MediaMtx")]
public sealed class MediaMtxTests
{
    private static readonly string _credential = IngestCredential.MediaMtx.Of(LiveHost.PlaySecret);

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task WHIP_needs_the_key_gives_no_other_access_and_ends_with_a_takedown()
    {
        await using var server = await MediaMtxHost.StartAsync();
        await using var ingest = await IngestHost.StartAsync([.. server.IngestSettings, "CheckSeconds=0.5"]);
        using var player = await ingest.PlayAsync();
        await AssertRefusedAsync(server, ingest, await server.PushWhipAsync("show", "wrong"));

        await using var push = await server.PushWhipAsync("show", IngestHost.Key);
        await Pushes.AssertDecodesAsync(await Pushes.NextTagsAsync(player), "h264", "opus");

        var publisher = Assert.Single(await PublishersAsync(server));
        await using var second = await server.PushWhipAsync("show", IngestHost.Key);
        var reading = Tool.RunAsync("ffprobe", $"rtmp://127.0.0.1:{server.Ports["READ"]}/live/show?user=ingest&pass={IngestHost.Key}");
        var others = await Task.WhenAll(
            server.GetAsync("CONTROL", "/v3/paths/list", IngestHost.Key),
            server.GetAsync("HTTP", "/live/show/", IngestHost.Key)
        );
        Assert.All(others, response => Assert.Equal(401, response.Status));
        Assert.DoesNotContain("Video:", (await reading).Messages, StringComparison.Ordinal);
        await second.ExitedAsync();
        Assert.Equal([publisher], await PublishersAsync(server));
        var settings = JsonNode.Parse((await server.GetAsync("CONTROL", "/v3/config/global/get", _credential)).Text)!;
        Assert.All("rtsp hls playback metrics pprof".Split(' '), name => Assert.False((bool)settings[name]!));

        ingest.BeforeResponse = context => Task.FromResult(context.Response.StatusCode = 410);
        await DisconnectedAsync(server);
    }

    [Theory]
    [Trait("Category", "Long")] // only these runs have an ffmpeg with SRT
    [InlineData(Pushes.Avc, "h264")]
    [InlineData("-c:v libx264 -preset veryfast -g 10", "h264")]
    [InlineData("-c:v libx265 -preset ultrafast -x265-params keyint=10:open-gop=0:log-level=none", "hevc")]
    public async Task SRT_needs_the_key_and_arrives_with_its_parameters_and_key_frames(string encoder, string codec)
    {
        await using var server = await MediaMtxHost.StartAsync();
        await using var ingest = await IngestHost.StartAsync(server.IngestSettings);
        using var player = await ingest.PlayAsync();
        var clip = await Pushes.ClipAsync($"{encoder} -c:a aac");
        await AssertRefusedAsync(server, ingest, await server.PushSrtAsync(clip, "show", "wrong"));

        await using (await server.PushSrtAsync(clip, "show", IngestHost.Key))
        {
            var tags = await Pushes.NextTagsAsync(player);
            Assert.Equal([1, 1, 2], tags.Where(tag => tag.Type == RtmpType.Video).Take(3).Select(tag => (tag.Body.Span[0] >> 4) & 7));
            await Pushes.AssertDecodesAsync(tags, codec, "aac");
        }

        await ingest.CalledAsync("publish-done");
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task The_next_ingest_disconnects_the_publishers_of_one_that_has_stopped()
    {
        await using var server = await MediaMtxHost.StartAsync();
        await using var first = await IngestHost.StartAsync(server.IngestSettings);
        using var player = await first.PlayAsync();
        await using var push = await server.PushWhipAsync("show", IngestHost.Key);
        await Pushes.NextTagsAsync(player);
        await first.Server.StopAsync(Ct);

        await using var next = await IngestHost.StartAsync([.. server.IngestSettings, "--MediaMtx:CheckSeconds=0.1"]);
        await DisconnectedAsync(server);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_push_replaces_one_whose_network_is_unavailable()
    {
        await using var server = await MediaMtxHost.StartAsync();
        await using var ingest = await IngestHost.StartAsync([.. server.IngestSettings, "ReplaceAfterSeconds=0.1"]);
        using var player = await ingest.PlayAsync();
        await using var dead = await server.PushWhipAsync("show", IngestHost.Key);
        await Pushes.NextTagsAsync(player);
        await dead.SuspendAsync();
        await Task.Delay(TimeSpan.FromSeconds(0.5), TimeProvider.System, Ct);

        await using var again = await server.PushWhipAsync("show", IngestHost.Key);

        await ingest.LoggedAsync("its broadcaster has connected again");
        await player.ExpectAsync("NetStream.Play.UnpublishNotify");
        await Pushes.AssertDecodesAsync(await Pushes.NextTagsAsync(player), "h264", "opus");
    }

    private static async Task AssertRefusedAsync(MediaMtxHost server, IngestHost ingest, OwnProcess push)
    {
        await using (push)
        {
            await push.ExitedAsync();
        }

        var call = Assert.Single(ingest.Callbacks.Distinct(), call => call.StartsWith("/ingest/publish", StringComparison.Ordinal));
        Assert.Contains("call=publish name=show key=wrong", call, StringComparison.Ordinal);
        Assert.Empty(await PublishersAsync(server));
    }

    private static Task DisconnectedAsync(MediaMtxHost server) =>
        Poll.UntilAsync(async () => await PublishersAsync(server) is [], IngestHost.Within, "the publisher's end");

    private static async Task<string[]> PublishersAsync(MediaMtxHost server)
    {
        var paths = JsonNode.Parse((await server.GetAsync("CONTROL", "/v3/paths/list", _credential)).Text)!["items"]!.AsArray();
        return [.. paths.Select(path => (string?)path!["source"]?["id"]).OfType<string>()];
    }
}
