using Live.Ingest.Rtmp;
using static Live.Tests.Rtmp.Messages;

namespace Live.Tests.Rtmp;

/// <summary>Tests what the ingest keeps for a worker that is not connected.</summary>
public sealed class BacklogTests
{
    private const string Ended = "NetStream.Play.UnpublishNotify";

    private static readonly RtmpMessage _header = Video(0, "1700");

    [Fact]
    public async Task A_late_worker_gets_the_running_push_from_its_beginning_and_once()
    {
        await using var host = await IngestHost.StartAsync();
        using var first = await host.PublishAsync();
        await first.SendAsync(_header, Video(40), Command("deleteStream"));
        await first.PingAsync();
        using var second = await host.PublishAsync();
        await second.SendAsync(_header, Video(80));
        await second.PingAsync();

        using var worker = await PlayAsync(host);
        await second.SendAsync(Video(120), Command("deleteStream"));
        AssertSame([_header, Video(80), Video(120)], await worker.ExpectAsync(Ended));

        using var afterwards = await PlayAsync(host);
        (await host.PublishAsync()).Dispose();
        Assert.Empty(await afterwards.BroadcastAsync());
    }

    [Fact]
    public async Task Beyond_the_limit_the_oldest_frames_are_dropped_and_the_headers_stay()
    {
        await using var host = await IngestHost.StartAsync("MaxMessageBytes=65536", "MaxBacklogBytes=131072");
        using var publisher = await host.PublishAsync();
        var frames = Array.ConvertAll([0u, 40u, 80u], time => Video(time, moreBytes: 12_000));
        await publisher.SendAsync([_header, .. frames]);
        await publisher.PingAsync();
        using var worker = await PlayAsync(host);
        await publisher.SendAsync(Command("deleteStream"));
        AssertSame([_header, .. frames[1..]], await worker.ExpectAsync(Ended));
    }

    private static Task<RtmpClient> PlayAsync(IngestHost host) => host.PlayAsync($"{IngestHost.Path}&backlog=1");
}
