using System.Net;
using Lifecycle.Store.Live;
using Live.Tests.Rtmp;
using VideoPlatform.ServiceDefaults;

namespace Live.Tests;

/// <summary>Two ingests, each of which calls another replica of Live.Api.</summary>
public sealed class SeveralIngestsTests(LiveFixture live) : IClassFixture<LiveFixture>
{
    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_broadcaster_waits_for_a_worker_at_its_own_ingest_and_excludes_one_at_another()
    {
        var id = await AwaitedAsync();
        var (push, pull) = ($"{id}?key={await live.Host.KeyAsync(id)}", $"{id}?key={live.Host.Get<PlayKeys>().KeyOf(id)}");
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
        Assert.Equal("The push was refused. The stream already has a broadcaster.", await other.RefusalAsync(push));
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
    public async Task A_broadcaster_that_leaves_while_it_waits_is_not_counted_and_one_that_cannot_wait_is_kept_for_the_worker()
    {
        var id = await AwaitedAsync();
        var push = $"{id}?key={await live.Host.KeyAsync(id)}";
        await using var ingest = await StartAsync(live.Host);
        using (await ingest.RequestAsync("publish", push))
        {
            await AssignedAsync(id, ingest);
        }

        const string HasLeft = "select publishers = 0 from live_sessions where stream_id = $1";
        await Poll.UntilAsync(() => live.Store.ScalarAsync<bool>(HasLeft, id), IngestHost.Within, "its departure");

        using var bridge = await ingest.PublishAsync($"{push}&backlog=1").WaitAsync(TimeSpan.FromSeconds(9), Ct); // others wait for 10 s
        await bridge.SendAsync(Messages.Video(0));
        await bridge.PingAsync();
        using var worker = await ingest.PlayAsync($"{id}?key={live.Host.Get<PlayKeys>().KeyOf(id)}&backlog=1");
        await bridge.SendAsync(Messages.Command("deleteStream"));
        Messages.AssertSame([Messages.Video(0)], await worker.ExpectAsync("NetStream.Play.UnpublishNotify"));
    }

    [Fact]
    public async Task A_silent_ingest_loses_the_stream_and_its_late_reports_change_nothing()
    {
        var (id, presence) = (await AwaitedAsync(), live.Host.Get<IngestPresence>());
        Assert.True(await presence.TryAddPublisherAsync(id, "old", isSpooled: false, Ct));
        await presence.AddPlayerAsync(id, "old", Ct);
        await live.Store.ExecuteAsync("update live_sessions set published_at = now() - interval '6 s' where stream_id = $1", id);
        Assert.True(await presence.TryAddPublisherAsync(id, "new", isSpooled: false, Ct));
        Assert.False(await presence.HasPlayerAsync(id, "new", Ct));

        await presence.AddPlayerAsync(id, "new", Ct);
        await presence.RemovePlayerAsync(id, "old", Ct);
        await presence.RemovePublisherAsync(id, "old", Ct);
        Assert.True(await presence.HasPlayerAsync(id, "new", Ct));
        Assert.Equal(1, await live.Store.ScalarAsync<int>("select publishers from live_sessions where stream_id = $1", id));
    }

    [Fact]
    public async Task A_stream_key_does_not_suffice_to_name_an_ingest()
    {
        var id = await AwaitedAsync();
        var key = await live.Host.KeyAsync(id);
        IPEndPoint address = new(IPAddress.Loopback, 1935);
        string[] forged =
        [
            $"{address}",
            IngestAddressHeader.Write(address, key),
            IngestAddressHeader.Write(address, LiveHost.PlaySecret).Replace(":1935", ":1936", StringComparison.Ordinal),
        ];
        foreach (var value in forged)
        {
            using FormUrlEncodedContent form = new([new("app", "live"), new("call", "publish"), new("name", id), new("key", key)]);
            form.Headers.Add(IngestAddressHeader.Name, value);
            using var response = await live.Host.Http.PostAsync(new Uri("/ingest/publish", UriKind.Relative), form, Ct);
            Assert.Equal(HttpStatusCode.Forbidden, response.StatusCode);
        }

        Assert.Equal("", await live.Store.ScalarAsync<string>("select publisher_ingest from live_sessions where stream_id = $1", id));
    }

    [Theory]
    [InlineData("old|new", "old", "[::1]:1935")]
    [InlineData("new|old", "old|new", "[::1]:1935")]
    [InlineData("old", "new", null)]
    [InlineData("old", "", null)]
    public void An_address_is_accepted_while_its_secret_is(string ofIngest, string ofApi, string? address) =>
        Assert.Equal(address, IngestAddressHeader.Read(IngestAddressHeader.Write(new(IPAddress.IPv6Loopback, 1935), ofIngest), ofApi));

    private static Task<IngestHost> StartAsync(LiveHost api) =>
        IngestHost.StartAsync($"LiveApi={api.Http.BaseAddress!.Authority}", "AdvertisedHost=127.0.0.1", $"Secret={LiveHost.PlaySecret}");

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
