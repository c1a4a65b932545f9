using Live.Ingest.Rtmp;
using static Live.Tests.Rtmp.Messages;

namespace Live.Tests.Rtmp;

/// <summary>Tests what players receive.</summary>
public sealed class RelayTests
{
    [Fact]
    public async Task Each_player_gets_the_broadcasts_of_its_own_stream()
    {
        await using var host = await IngestHost.StartAsync();
        using var first = await host.PlayAsync();
        using var second = await host.PlayAsync();
        using var other = await host.PublishAsync($"other-{IngestHost.Path}");
        foreach (var frame in (RtmpMessage[])[Video(0, "1700"), Video(40)])
        {
            using (var publisher = await host.PublishAsync())
            {
                await other.SendAsync(Audio(0));
                await other.PingAsync();
                await publisher.SendAsync(frame);
            }

            AssertSame([frame], await first.BroadcastAsync());
            AssertSame([frame], await second.BroadcastAsync());
        }
    }

    [Theory]
    [InlineData("1700", "1701", "AF00", "AF01")] // H.264 and AAC
    [InlineData("1C00", "1C01", "AF00", "AF01")] // HEVC under codec id 12
    [InlineData("90 68766331", "93 68766331", "90 6D703461", "91 6D703461")] // hvc1 and mp4a
    [InlineData("90 61763031", "91 61763031", "90 4F707573", "91 4F707573")] // av01 and Opus
    public async Task A_late_player_first_gets_the_latest_headers(string videoHeader, string frame, string audioHeader, string audio)
    {
        await using var host = await IngestHost.StartAsync();
        using var publisher = await host.PublishAsync();
        await publisher.SendAsync(Data("@setDataFrame", "onMetaData"), Video(0, videoHeader), Audio(0, audioHeader));
        await publisher.SendAsync(Video(40, $"{videoHeader} 22"), Video(40, frame), Audio(50, audio), Data("onTextData"));
        await publisher.PingAsync();

        using var player = await host.PlayAsync();
        await publisher.SendAsync(Video(80, frame), Command("deleteStream"));
        AssertSame(
            [Data("onMetaData") with { Timestamp = 50 }, Video(50, $"{videoHeader} 22"), Audio(50, audioHeader), Video(80, frame)],
            await player.ExpectAsync("NetStream.Play.UnpublishNotify")
        );

        using var afterwards = await host.PlayAsync();
        await publisher.SendAsync(Command("publish", 9.0, null, IngestHost.Path), Command("closeStream"));
        Assert.Empty(await afterwards.BroadcastAsync());
    }

    [Fact]
    public async Task An_aggregate_is_split_into_its_tags_and_cannot_carry_commands()
    {
        await using var host = await IngestHost.StartAsync();
        using var player = await host.PlayAsync();
        using var publisher = await host.PublishAsync();
        var tags = Hex("09 000001 FFFFFF00 000000 AA 0000000C  14 000000 00000001 000000 0000000B  09 000001 00002701 000000 BB 0000000C");
        await publisher.SendAsync(new(RtmpType.Aggregate, 1, 500, tags), new(RtmpType.Aggregate, 1, 600, tags.AsMemory(0, 11)));
        AssertSame([Video(500, "AA", 0), Video(540, "BB", 0)], await player.BroadcastAsync());
        await host.LoggedAsync("An aggregate message ends within a tag.");
    }

    /// <summary>Follows plugins/obs-outputs/librtmp/rtmp.c in OBS Studio, and waits only where it waits.</summary>
    [Fact]
    public async Task A_broadcast_in_the_command_order_of_OBS_is_relayed()
    {
        await using var host = await IngestHost.StartAsync();
        using var player = await host.PlayAsync();
        using var obs = await RtmpClient.OpenAsync(host.Port);
        obs.Chunker.RepeatsExtendedTime = false;
        Dictionary<string, object?> connect = new()
        {
            ["app"] = "live",
            ["type"] = "nonprivate",
            ["flashVer"] = "FMLE/3.0 (compatible; FMSc/1.0)",
            ["swfUrl"] = host.UrlOf(""),
            ["tcUrl"] = host.UrlOf(""),
        };
        await obs.SendAsync(Control(RtmpType.SetChunkSize, 4096), Command("connect", 1.0, connect));
        Assert.Equal(["_result", 1.0], RtmpClient.ValuesOf(await obs.NextAsync(RtmpType.Command)).Take(2));
        await obs.SendAsync(
            Command("releaseStream", 2.0, null, IngestHost.Path),
            Command("FCPublish", 3.0, null, IngestHost.Path),
            Command("createStream", 4.0, null)
        );
        Assert.Equal(["_result", 4.0, null, 1.0], RtmpClient.ValuesOf(await obs.NextAsync(RtmpType.Command)));
        await obs.SendAsync(Command("publish", 5.0, null, IngestHost.Path, "live") with { StreamId = 1 });
        await obs.ExpectAsync("NetStream.Publish.Start");

        // The tracks share a chunk stream, so a frame that is older than the audio before it has an extended timestamp.
        RtmpMessage[] media = [Audio(0, "AF00"), Video(0, "1700"), Video(0, "1701", 50_000), Audio(42), Video(33, "2701", 9000)];
        await obs.SendAsync([Data("@setDataFrame", "onMetaData"), .. media]);
        await obs.SendAsync(Command("FCUnpublish", 6.0, null, IngestHost.Path), Command("deleteStream", 7.0, null, 1.0));
        AssertSame([Data("onMetaData"), .. media], await player.BroadcastAsync());
        await host.CalledAsync("publish-done");
    }

    [Fact]
    public async Task A_publisher_s_window_is_acknowledged()
    {
        await using var host = await IngestHost.StartAsync();
        using var publisher = await host.PublishAsync();
        await publisher.SendAsync(Control(RtmpType.WindowSize, 100_000), Video(0, "", 100_000));
        Assert.InRange((await publisher.NextAsync(RtmpType.Acknowledgement)).ReadNumber(), 100_000u, 102_000u);
    }
}
