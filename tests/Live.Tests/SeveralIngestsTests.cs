using Lifecycle.Store.Live;
using Live.Api.Ingest;
using Live.Tests.Rtmp;

namespace Live.Tests;

/// <summary>Two ingests, each of which calls another replica of Live.Api.</summary>
public sealed class SeveralIngestsTests(LiveFixture live) : IClassFixture<LiveFixture>
{
    [Fact]
    public async Task A_broadcaster_waits_for_a_worker_at_its_own_ingest_and_excludes_one_at_another()
    {
        var id = await AwaitedAsync();
        var (push, pull) = ($"{id}?key={live.Host.Get<StreamKeys>().KeyOf(id)}", $"{id}?key={live.Host.Get<PlayKeys>().KeyOf(id)}");
        await using var replica = await LiveHost.StartAsync(live.Store);
        await using var one = await StartAsync(live.Host);
        await using var other = await StartAsync(replica);

        using var misplaced = await other.PlayAsync(pull);
        var publishing = one.PublishAsync(push);
        await AssignedAsync(id, one);
        Assert.False(publishing.IsCompleted);
        using var worker = await one.PlayAsync(pull);
        using var first = await publishing;

        // As if the worker kept reporting media.
        await live.Store.ExecuteAsync("update live_sessions set input_at = now() + interval '1 h' where stream_id = $1", id);
        using var refused = await other.RequestAsync("publish", push, "NetStream.Publish.Denied");
        await first.SendAsync(Messages.Video(0), Messages.Command("deleteStream"));
        Messages.AssertSame([Messages.Video(0)], await worker.BroadcastAsync());

        publishing = other.PublishAsync(push);
        await AssignedAsync(id, other);
        using var moved = await other.PlayAsync(pull);
        using var second = await publishing;
        await second.SendAsync(Messages.Video(40), Messages.Command("deleteStream"));
        Messages.AssertSame([Messages.Video(40)], await moved.BroadcastAsync());
    }

    [Fact]
    public async Task A_silent_ingest_loses_the_stream_and_its_late_reports_change_nothing()
    {
        var (id, presence) = (await AwaitedAsync(), live.Host.Get<IngestPresence>());
        Assert.True(await presence.TryAddPublisherAsync(id, "old", Ct));
        await presence.AddPlayerAsync(id, "old", Ct);
        await live.Store.ExecuteAsync("update live_sessions set published_at = now() - interval '6 s' where stream_id = $1", id);
        Assert.True(await presence.TryAddPublisherAsync(id, "new", Ct));
        Assert.False(await presence.HasPlayerAsync(id, "new", Ct));

        await presence.AddPlayerAsync(id, "new", Ct);
        await presence.RemovePlayerAsync(id, "old", Ct);
        await presence.RemovePublisherAsync(id, "old", Ct);
        Assert.True(await presence.HasPlayerAsync(id, "new", Ct));
        Assert.Equal(1, await live.Store.ScalarAsync<int>("select publishers from live_sessions where stream_id = $1", id));
    }

    [Theory]
    [InlineData("[::1]:1935", 204)]
    [InlineData("127.0.0.1", 403)]
    [InlineData("127.0.0.1:1935/other?", 403)]
    public async Task An_ingest_is_named_by_an_IP_address_and_a_port(string address, int status)
    {
        var id = Requests.NewId();
        var key = live.Host.Get<PlayKeys>().KeyOf(id);
        using FormUrlEncodedContent form = new([new("app", "live"), new("call", "play"), new("name", id), new("key", key)]);
        form.Headers.Add("Ingest-Address", address);
        using var response = await live.Host.Http.PostAsync(new Uri("/ingest/play", UriKind.Relative), form, Ct);
        Assert.Equal(status, (int)response.StatusCode);
    }

    private static Task<IngestHost> StartAsync(LiveHost api) =>
        IngestHost.StartAsync($"LiveApi={api.Http.BaseAddress!.Authority}", "AdvertisedHost=127.0.0.1");

    private Task<string> AssignedAsync(string id, IngestHost ingest) =>
        Poll.UntilAsync(
            () => live.Store.ScalarAsync<string>("select publisher_ingest from live_sessions where stream_id = $1", id),
            address => address == $"127.0.0.1:{ingest.Port}",
            IngestHost.Within,
            "the stream's ingest"
        );

    private async Task<string> AwaitedAsync()
    {
        var id = Requests.NewId();
        Assert.Equal(202, (await live.Host.PostAsync(Requests.Stream(id))).Status);
        await live.Store.UntilAsync(id, "PROVISIONING AwaitLifecycleConfirmation");
        return id;
    }
}
