using Live.Ingest;
using Live.Ingest.Relay;
using Live.Ingest.Rtmp;
using Microsoft.Extensions.Options;
using static Live.Tests.Rtmp.Messages;

namespace Live.Tests.Rtmp;

/// <summary>Tests who can publish and play, and what Live.Api is asked.</summary>
public sealed class AdmissionTests
{
    private const string Denied = "NetStream.Publish.Denied";
    private const string Unavailable = "The push was refused. The server is unavailable. Try again in a moment.";

    [Theory]
    [InlineData("publish", "NetStream.Publish.Start")]
    [InlineData("play", "NetStream.Play.Start")]
    public async Task Callbacks_take_only_the_key_from_a_client_s_query(string call, string code)
    {
        await using var host = await IngestHost.StartAsync();
        (await host.RequestAsync(call, $"a&call=b?addr=x&key={IngestHost.Key}&type=y", code)).Dispose();
        await host.CalledAsync($"{call}-done");
        Assert.Equal(
            [
                $"/ingest/{call} app=live call={call} name=a&call=b key={IngestHost.Key}",
                $"/ingest/{call}-done app=live call={call}_done name=a&call=b key={IngestHost.Key}",
            ],
            host.Callbacks
        );
    }

    [Theory]
    [InlineData("show")]
    [InlineData($"{IngestHost.Path}&name=other")]
    [InlineData("show?key=wrong")]
    [InlineData($"show&key={IngestHost.Key}")]
    [InlineData($"{IngestHost.Path}&key={IngestHost.Key}")]
    public async Task A_client_without_exactly_the_right_key_is_refused(string path)
    {
        await using var host = await IngestHost.StartAsync();
        using var publisher = await host.RequestAsync("publish", path, Denied);
        using var player = await host.RequestAsync("play", path, "NetStream.Play.Failed");
        await Task.WhenAll(publisher.ClosedAsync(), player.ClosedAsync());
    }

    [Theory]
    [InlineData("live/", "Success")]
    [InlineData("live/_definst_", "Success")]
    [InlineData("live?a=b", "Success")]
    [InlineData("lively", "InvalidApp")]
    public async Task The_only_application_is_live(string application, string code)
    {
        await using var host = await IngestHost.StartAsync();
        using var client = await RtmpClient.OpenAsync(host.Port);
        await client.SendAsync(Connect(application));
        await client.ExpectAsync($"NetConnection.Connect.{code}");
    }

    [Fact]
    public async Task Only_the_first_publisher_reaches_the_players()
    {
        await using var host = await IngestHost.StartAsync();
        using var player = await host.PlayAsync();
        using var intruder = await host.PlayAsync();
        using var first = await host.PublishAsync();
        using var second = await host.RequestAsync("publish", code: "NetStream.Publish.BadName");
        await second.ClosedAsync();
        await intruder.SendAsync(Audio(0), Command("publish", 4.0, null, IngestHost.Path));
        await host.LoggedAsync("The command publish is out of order.");
        await first.SendAsync(Video(0), Command("deleteStream"));
        AssertSame([Video(0)], await player.BroadcastAsync());
    }

    [Fact]
    public async Task A_valid_key_replaces_a_silent_publisher_and_the_worker_gets_both_pushes()
    {
        await using var host = await IngestHost.StartAsync("ReplaceAfterSeconds=0.1");
        using var worker = await host.PlayAsync();
        using var dead = await host.PublishAsync();
        await dead.SendAsync(Video(0));
        await dead.PingAsync();
        await Task.Delay(TimeSpan.FromSeconds(0.2), TimeProvider.System, Ct);
        using var stranger = await host.RequestAsync("publish", "show?key=wrong", Denied);
        await dead.PingAsync();

        using var again = await host.PublishAsync();
        await Task.WhenAll(dead.ClosedAsync(), host.CalledAsync("publish-done"));
        await again.SendAsync(Video(40));
        await again.PingAsync();

        AssertSame([Video(0)], await worker.BroadcastAsync());
        using var reconnected = await host.PlayAsync($"{IngestHost.Path}&backlog=1");
        await again.SendAsync(Command("deleteStream"));
        AssertSame([Video(40)], await reconnected.ExpectAsync("NetStream.Play.UnpublishNotify"));
    }

    [Fact]
    public void Only_media_keeps_a_publisher_and_one_that_was_replaced_reaches_nobody()
    {
        Clock time = new();
        RelayedStream stream = new(time);
        var (first, second, silence) = (NewClient(), NewClient(), TimeSpan.FromSeconds(2));
        Assert.True(stream.TryAddPublisher(first, silence));
        time.Milliseconds += 1900;
        stream.Forward(first, Audio(0));
        time.Milliseconds += 1900;
        Assert.False(stream.TryAddPublisher(second, silence));
        stream.Forward(first, Data("onTextData"));
        time.Milliseconds += 100;
        Assert.True(stream.TryAddPublisher(second, silence));

        stream.AddPlayer(NewClient(), wantsBacklog: false);
        stream.Forward(first, Video(0, moreBytes: 2 << 20)); // would fill the player's backlog
        stream.Remove(first);
        Assert.False(stream.TryAddPublisher(NewClient(), silence));
    }

    [Fact]
    public async Task Without_Live_Api_a_broadcast_continues_and_new_clients_are_refused()
    {
        await using var host = await IngestHost.StartAsync();
        using var player = await host.PlayAsync();
        using var publisher = await host.PublishAsync();
        await host.Api.StopAsync(Ct);
        Assert.Equal(Unavailable, await host.RefusalAsync($"other-{IngestHost.Path}"));
        await publisher.SendAsync(Video(0), Command("deleteStream"));
        AssertSame([Video(0)], await player.BroadcastAsync());
    }

    [Fact]
    public async Task A_callback_that_times_out_is_a_refusal()
    {
        await using var host = await IngestHost.StartAsync("CallbackTimeoutSeconds=0.2");
        host.BeforeResponse = context => Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, context.RequestAborted);
        Assert.Equal(Unavailable, await host.RefusalAsync());
        await host.LoggedAsync("Live.Api is unavailable for the callback publish");
    }

    [Theory]
    [InlineData(404)]
    [InlineData(429)]
    [InlineData(500)]
    [InlineData(503)]
    public async Task An_error_of_Live_Api_is_not_blamed_on_the_key(int status)
    {
        await using var host = await IngestHost.StartAsync();
        host.BeforeResponse = context => Task.FromResult(context.Response.StatusCode = status);
        Assert.Equal(Unavailable, await host.RefusalAsync());
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_publisher_is_admitted_if_a_busy_server_decides_seconds_after_its_wait_for_a_worker()
    {
        await using var host = await IngestHost.StartAsync($"CallbackTimeoutSeconds={new IngestOptions().CallbackTimeoutSeconds}");
        using var player = await host.PlayAsync();
        var decided = Task.Delay(TimeSpan.FromSeconds(14), TimeProvider.System, Ct);
        host.BeforeResponse = _ => decided;
        using var publisher = await host.PublishAsync();
        await publisher.SendAsync(Video(0), Command("deleteStream"));
        AssertSame([Video(0)], await player.BroadcastAsync());
    }

    [Fact]
    public async Task A_publisher_that_leaves_while_it_waits_cancels_its_callback()
    {
        await using var host = await IngestHost.StartAsync();
        TaskCompletionSource cancelled = new();
        host.BeforeResponse = context =>
        {
            context.RequestAborted.Register(cancelled.SetResult);
            return cancelled.Task;
        };
        using (await host.RequestAsync("publish"))
        {
            await host.CalledAsync("publish");
        }

        await cancelled.Task.WaitAsync(IngestHost.Within, Ct);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_publisher_starts_after_the_decision_about_a_player_of_its_stream(bool isAdmitted)
    {
        StreamRelay relay = new(Options.Create(new IngestOptions()), TimeProvider.System);
        TaskCompletionSource<bool> decision = new();
        var playing = relay.PlayAsync("show", NewClient(), () => decision.Task);
        var publishing = relay.PublishAsync("show", NewClient(), Ct);
        Assert.True(relay.PublishAsync("other", NewClient(), Ct).IsCompletedSuccessfully);
        Assert.False(publishing.IsCompleted);
        decision.SetResult(isAdmitted);
        Assert.Equal(isAdmitted, await playing);
        Assert.NotNull(await publishing.WaitAsync(IngestHost.Within, Ct));
    }

    [Fact]
    public async Task A_stopping_ingest_reports_that_its_clients_are_done()
    {
        await using var host = await IngestHost.StartAsync();
        using var player = await host.PlayAsync();
        using var publisher = await host.PublishAsync();
        host.Server.Lifetime.StopApplication();
        await Task.WhenAll(player.ClosedAsync(), publisher.ClosedAsync(), host.CalledAsync("play-done"), host.CalledAsync("publish-done"));
    }

    private static RtmpWriter NewClient() => new(1 << 20) { Overflowed = () => Assert.Fail("The backlog is full.") };

    private sealed class Clock : TimeProvider
    {
        public long Milliseconds { get; set; }

        public override long TimestampFrequency => 1000;

        public override long GetTimestamp() => Milliseconds;
    }
}
