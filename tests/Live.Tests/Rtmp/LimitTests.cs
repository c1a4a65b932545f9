using Live.Ingest.Rtmp;
using Microsoft.Extensions.Options;
using static Live.Tests.Rtmp.Messages;

namespace Live.Tests.Rtmp;

/// <summary>Tests the ingest's limits and timeouts.</summary>
public sealed class LimitTests
{
    [Fact]
    public async Task Only_an_admitted_publisher_can_send_large_messages()
    {
        await using var host = await IngestHost.StartAsync("MaxMessageBytes=65536");
        using var stranger = await RtmpClient.OpenAsync(host.Port);
        await stranger.WriteAsync(Hex("04 000000 002001 09 01000000"));
        await stranger.ClosedAsync();
        await host.LoggedAsync("A message has 8193 bytes; the maximum is 8192.");

        using var player = await host.PlayAsync();
        using var publisher = await host.PublishAsync();
        await publisher.SendAsync(Video(0, "", 65536));
        await publisher.WriteAsync(Hex("04 000000 010001 09 01000000"));
        AssertSame([Video(0, "", 65536)], await player.BroadcastAsync());
        await host.LoggedAsync("from stream show. A message has 65537 bytes; the maximum is 65536.");
    }

    [Fact]
    public async Task A_player_that_does_not_read_is_disconnected_and_delays_no_other()
    {
        await using var host = await IngestHost.StartAsync("MaxMessageBytes=131072", "MaxBacklogBytes=1048576");
        using var stalled = await host.PlayAsync();
        using var player = await host.PlayAsync();
        using var publisher = await host.PublishAsync();
        var frame = Video(0, "", 131072);
        for (var i = 0; i < 500 && host.Callbacks.Count == 3; i++) // the kernel's buffers fill first
        {
            await publisher.SendAsync(frame);
            AssertSame([frame], [await player.NextAsync(RtmpType.Video)]);
        }

        await host.LoggedAsync("The client reads too slowly");
        await host.CalledAsync("play-done");
        await stalled.ClosedAsync();
        await player.PingAsync();
    }

    [Fact]
    public async Task Connections_above_the_limit_are_closed_while_health_checks_pass()
    {
        await using var host = await IngestHost.StartAsync("MaxConnections=1");
        using (await RtmpClient.OpenAsync(host.Port))
        {
            using var surplus = await RtmpClient.OpenAsync(host.Port, shakesHands: false);
            await surplus.ClosedAsync();
            await host.LoggedAsync("Ingest:MaxConnections");
            using HttpClient http = new()
            {
                BaseAddress = host.Server.Urls.Select(url => new Uri(url)).Single(url => url.Port != host.Port),
            };
            Assert.Equal("Healthy", await http.GetStringAsync("/alive", Ct));
        }

        await Poll.UntilAsync(
            async () => await Record.ExceptionAsync(async () => (await host.PlayAsync()).Dispose()),
            failure => failure is null,
            IngestHost.Within,
            "the next connection"
        );
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_client_must_start_in_time_but_can_wait_longer_for_Live_Api()
    {
        await using var host = await IngestHost.StartAsync($"StartTimeoutSeconds={Timely.Within(2).TotalSeconds}");
        TaskCompletionSource response = new();
        host.BeforeResponse = _ => response.Task;
        using var waiting = await host.RequestAsync("publish");
        using var silent = await RtmpClient.OpenAsync(host.Port, shakesHands: false);
        using var connected = await RtmpClient.OpenAsync(host.Port);
        await connected.SendAsync(Connect());
        await Task.WhenAll(silent.ClosedAsync(), connected.ClosedAsync());
        await host.LoggedAsync("Timeout while waiting for a publish or play command.");
        response.SetResult();
        await waiting.ExpectAsync("NetStream.Publish.Start");
    }

    [Fact]
    public async Task An_idle_publisher_makes_way_for_the_next()
    {
        await using var host = await IngestHost.StartAsync("IdleTimeoutSeconds=0.2");
        using var idle = await host.PublishAsync();
        await idle.ClosedAsync();
        await host.LoggedAsync("Timeout while waiting for audio or video.");
        using var next = await host.PublishAsync();
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_player_is_disconnected_when_it_no_longer_responds_to_pings()
    {
        await using var host = await IngestHost.StartAsync("PingSeconds=0.1", $"PingTimeoutSeconds={Timely.Within(2).TotalSeconds}");
        using var player = await host.PlayAsync();
        for (var i = 0; i < 3; i++)
        {
            var ping = await player.NextAsync(RtmpType.UserControl);
            Assert.Equal(Hex("0006 00000000"), ping.Body.ToArray());
            await player.SendAsync(ping with { Body = Hex("0007 00000000") });
        }

        await player.ClosedAsync();
        await host.LoggedAsync("Timeout while waiting for the response to a ping.");
    }

    [Fact]
    public async Task Another_protocol_is_refused_at_its_first_byte()
    {
        await using var host = await IngestHost.StartAsync();
        using var client = await RtmpClient.OpenAsync(host.Port, shakesHands: false);
        await client.WriteAsync([.. "GET"u8]);
        await client.ClosedAsync();
        await host.LoggedAsync("The handshake asks for version 71");
    }

    [Fact]
    public async Task Damaged_sessions_cause_no_error_and_do_not_disturb_a_broadcast()
    {
        await using var host = await IngestHost.StartAsync();
        using var player = await host.PlayAsync();
        using var publisher = await host.PublishAsync();
        var random = RunOrder.NewRandom();
        RtmpMessage aggregate = new(RtmpType.Aggregate, 1, 0, Hex("09 000002 00000000 000000 1700 0000000D"));
        for (var round = Amount.Of(200, 5000); round > 0; round--)
        {
            var path = $"damaged-{round}?key={IngestHost.Key}";
            using var client = await (round % 2 == 0 ? host.PublishAsync(path) : RtmpClient.OpenAsync(host.Port));
            var messages =
                round % 2 == 0
                    ? [Control(RtmpType.WindowSize, 1), Data("@setDataFrame"), aggregate, Audio(0, "AF00"), Command("deleteStream")]
                    : Request(round % 4 == 1 ? "play" : "publish", path);
            await client.WriteAsync(Damage(client.Chunker.Join(messages), random));
        }

        await publisher.SendAsync(Video(0), Command("deleteStream"));
        AssertSame([Video(0)], await player.BroadcastAsync());
    }

    [Theory]
    [InlineData("LiveApi=")]
    [InlineData("LiveApi=http://127.0.0.1:1")]
    [InlineData("Address=localhost")]
    [InlineData("AdvertisedHost=127.0.0.1")]
    [InlineData("MaxConnections=0")]
    [InlineData("MaxBacklogBytes=1048576")]
    public void An_invalid_setting_stops_the_start_and_is_named(string setting)
    {
        var refusal = Assert.Throws<OptionsValidationException>(() => IngestHost.Build("LiveApi=127.0.0.1:1", setting));
        Assert.Contains($"Ingest:{setting.Split('=')[0]} must", refusal.Message, StringComparison.Ordinal);
    }
}
