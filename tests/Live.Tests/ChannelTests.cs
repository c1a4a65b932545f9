using Lifecycle.Store.Live;
using Live.Ingest.Rtmp;
using Live.Tests.Protocols;
using Live.Tests.Restreams;
using Live.Tests.Rtmp;
using VideoPlatform.Data;

namespace Live.Tests;

/// <summary>Channels through a real Live.Api and ingest. The test plays the worker's part.</summary>
public sealed class ChannelTests(LiveFixture live) : IClassFixture<LiveFixture>
{
    private const string Denied = "NetStream.Publish.Denied";

    [Fact]
    public async Task Pushes_share_a_broadcast_until_it_ends_and_a_rotated_key_stops_its_encoder()
    {
        var owner = await TargetOwner.OfChannelAsync(live.Host, """{"title":"Sunday","latency":"low","reconnectSeconds":1800}""");
        await using var ingest = await IngestAsync();
        using var wrong = await ingest.RequestAsync("publish", $"{owner.PushPath}x", Denied);
        Assert.Empty(await BroadcastsAsync(owner));

        var pushes = await Task.WhenAll(ingest.RequestAsync("publish", owner.PushPath), ingest.RequestAsync("publish", owner.PushPath));
        using var worker = await WorkerAsync(ingest, owner);
        var first = Assert.Single(await BroadcastsAsync(owner));
        Assert.Equal(
            "low 1800",
            await live.Store.ScalarAsync<string>(
                "select concat(metadata ->> 'latency', ' ', reconnect_seconds) from streams where id = $1",
                first
            )
        );
        await worker.ExpectAsync("NetStream.Play.PublishNotify");

        var rotated = $"{(await owner.CallAsync("POST", "/rotate-key")).Json.GetProperty("pushUrl")}".Split('/')[^1];
        await Task.WhenAll(pushes.Select(push => push.ClosedAsync()));
        Array.ForEach(pushes, push => push.Dispose());
        await worker.ExpectAsync("NetStream.Play.UnpublishNotify");
        using var old = await ingest.RequestAsync("publish", owner.PushPath, Denied);
        using var again = await ingest.PublishAsync(rotated);
        await again.SendAsync(Messages.Video(0, "1701"));
        Messages.AssertSame([Messages.Video(0, "1701")], [await worker.NextAsync(RtmpType.Video)]);

        await live.Host.PutAsync(Requests.Status(first, "READY"), owner.Token);
        await live.Host.PutAsync(Requests.Status(first, "LIVE"), owner.Token);
        Assert.Equal("COMPLETE", $"{(await owner.CallAsync("POST", "/end")).Json.GetProperty("broadcast").GetProperty("status")}");
        await again.ClosedAsync();
        Assert.Equal("closed", await live.Store.ScalarAsync<string>("select state from live_sessions where stream_id = $1", first));

        using var next = await ingest.RequestAsync("publish", rotated);
        using var nextWorker = await WorkerAsync(ingest, owner);
        await next.ExpectAsync("NetStream.Publish.Start");
        Assert.Equal(2, (await BroadcastsAsync(owner)).Length);
        Assert.Equal(204, (await owner.CallAsync("DELETE")).Status);
        await next.ClosedAsync();
    }

    [Fact]
    public async Task A_rehearsal_is_private_and_not_restreamed_and_a_new_visibility_reaches_only_a_real_broadcast()
    {
        var owner = await TargetOwner.OfChannelAsync(live.Host, """{"title":"Sunday","rehearsal":true}""");
        await owner.AddAsync("rtmp://localhost/live"); // no ingest runs
        var rehearsal = (await BeginAsync(owner))!;
        await owner.CallAsync("PATCH", "", """{"visibility":"public"}""");
        Assert.Equal(("PROVISIONING private", 0), await SeenAsync(rehearsal));

        await owner.CallAsync("PATCH", "", """{"rehearsal":false}""");
        var real = (await BeginAsync(owner))!;
        Assert.Equal((("FAILED private", 0), ("PROVISIONING public", 1)), (await SeenAsync(rehearsal), await SeenAsync(real)));
        await owner.CallAsync("PATCH", "", """{"visibility":"private"}""");
        Assert.Equal(("PROVISIONING private", 1), await SeenAsync(real));

        async Task<(string, int)> SeenAsync(string id) =>
            (
                await live.Store.ScalarAsync<string>(
                    "select concat(status, ' ', metadata ->> 'visibility') from streams where id = $1",
                    id
                ),
                (await live.Host.Get<RestreamStore>().SyncAsync(new(id, []), Ct)).Count
            );
    }

    [Theory]
    [InlineData(
        "update workers set last_seen = last_seen - interval '9 years'",
        "update workers set last_seen = last_seen + interval '9 years'",
        "No worker is available."
    )]
    [InlineData("update users set role = 'viewer'", "update users set role = 'user'", "The account may no longer broadcast.")]
    public async Task A_refused_push_leaves_its_reason_and_no_stream(string cause, string remedy, string reason)
    {
        var owner = await TargetOwner.OfChannelAsync(live.Host);
        await live.Store.ExecuteAsync(cause);
        var refused = await BeginAsync(owner);
        await live.Store.ExecuteAsync(remedy);
        Assert.Equal((null, reason), (refused, $"{(await owner.CallAsync("GET")).Json.GetProperty("refusal")}"));
        Assert.Equal(0, await live.Store.ScalarAsync<long>("select count(*) from streams where channel_id = $1", owner.Id));
        Assert.NotNull(await BeginAsync(owner));
        Assert.False((await owner.CallAsync("GET")).Json.TryGetProperty("refusal", out _));
    }

    [Fact]
    public async Task Titles_have_the_date_and_time_of_the_channel_s_zone()
    {
        var owner = await TargetOwner.OfChannelAsync(live.Host, """{"title":"Sunday","timeZone":"Pacific/Honolulu"}""");
        Assert.StartsWith("timeZone must", Assert.Single((await owner.CallAsync("PATCH", "", """{"timeZone":"UTC+2"}""")).Issues));
        var stream = (await live.Host.Get<StreamStore>().FindAsync((await BeginAsync(owner))!, Ct))!;
        Assert.Equal($"Sunday, {stream.AcceptedAt.AddHours(-10):yyyy-MM-dd HH:mm}", stream.Title);
        Assert.False((await owner.CallAsync("PATCH", "", """{"timeZone":null}""")).Json.TryGetProperty("timeZone", out _));
    }

    [Fact]
    public async Task Without_a_zone_only_a_later_broadcast_of_the_day_has_the_time_in_its_title()
    {
        var owner = await TargetOwner.OfChannelAsync(live.Host, """{"title":"Sunday"}""");
        var first = (await live.Host.Get<StreamStore>().FindAsync((await BeginAsync(owner))!, Ct))!;
        // An hour ahead, so that midnight cannot come between the two.
        const string End = "update streams set status = 'COMPLETE', live_at = now(), accepted_at = now() + interval '1 h' where id = $1";
        await live.Store.ExecuteAsync(End, first.Id);
        var second = (await live.Host.Get<StreamStore>().FindAsync((await BeginAsync(owner))!, Ct))!;

        Assert.Equal($"Sunday, {first.AcceptedAt:yyyy-MM-dd}", first.Title);
        Assert.Equal($"Sunday, {second.AcceptedAt:yyyy-MM-dd HH:mm} UTC", second.Title);
    }

    [Fact]
    public async Task An_abandoned_broadcast_frees_its_slot_and_a_takedown_ends_the_key()
    {
        var owner = await TargetOwner.OfChannelAsync(live.Host);
        var abandoned = (await BeginAsync(owner))!;
        await live.Host.Get<ChannelBroadcasts>().EndAbandonedAsync(Ct);
        Assert.Equal(abandoned, await BeginAsync(owner));
        await live.Store.ExecuteAsync("update streams set accepted_at = now() - interval '121 s' where id = $1", abandoned);
        await live.Host.Get<ChannelBroadcasts>().EndAbandonedAsync(Ct);
        Assert.Equal("closed", await live.Store.ScalarAsync<string>("select state from live_sessions where stream_id = $1", abandoned));

        StreamUpdates admin = new(live.Store.Database, live.Host.Get<StreamTransitions>(), live.Host.Get<FaultPoints>());
        Assert.True(await admin.TakeDownAsync((await BeginAsync(owner))!, "Not theirs.", TimeSpan.FromDays(1), Ct));
        Assert.Null(await BeginAsync(owner));
    }

    [Fact]
    public async Task Only_the_owner_reaches_a_channel_and_each_wrong_field_is_named()
    {
        var owner = await TargetOwner.OfChannelAsync(live.Host, """{"title":"Sunday","nextStartAt":"2030-01-06T11:00:00+01:00"}""");
        var stranger = owner with { Token = (await live.Host.AccountAsync()).Token };
        foreach (var call in "GET ,PATCH ,DELETE ,POST /end,POST /rotate-key,GET /broadcasts,GET /restreams".Split(','))
        {
            Assert.Equal(404, (await stranger.CallAsync(call.Split(' ')[0], call.Split(' ')[1])).Status);
        }

        Assert.Equal("""{"channels":[]}""", (await live.Host.GetAsync("/api/v1/channels", stranger.Token)).Text);
        var wrong = $$"""
            {"visibility":"internal","latency":1,"reconnectSeconds":1801,"slots":"2","rehearsal":null,"nextStartAt":"2030-01-06T11:00",
             "key":"mine","title":" ","playlistId":"{{Guid.NewGuid()}}"}
            """;
        Assert.Equal(
            "visibility latency reconnectSeconds slots rehearsal nextStartAt key title playlistId".Split(' '),
            (await owner.CallAsync("PATCH", "", wrong)).Issues.Select(issue => issue.Split(' ')[0])
        );
        Assert.Equal("2030-01-06T10:00:00+00:00", $"{(await owner.CallAsync("PATCH", "", "{}")).Json.GetProperty("nextStartAt")}");
        Assert.Equal(400, (await live.Host.PostAsync(Requests.Stream(owner.Id), stranger.Token)).Status);
    }

    [Theory]
    [Trait("Category", "Long")]
    [Trait("Category", "MediaMtx")]
    [InlineData("whip", "opus")]
    [InlineData("srt", "aac")]
    public async Task A_channel_s_key_and_no_other_starts_a_broadcast_through_MediaMTX(string protocol, string audio)
    {
        var (owner, other) = (await TargetOwner.OfChannelAsync(live.Host), await TargetOwner.OfChannelAsync(live.Host));
        await using var server = await MediaMtxHost.StartAsync();
        await using var ingest = await IngestAsync(server.IngestSettings);
        await using var wrong = await PushAsync(other.PushPath.Split('=')[1]);
        await wrong.ExitedAsync();
        Assert.Empty(await BroadcastsAsync(owner));

        await using var right = await PushAsync(owner.PushPath.Split('=')[1]);
        using var worker = await WorkerAsync(ingest, owner);
        await Pushes.AssertDecodesAsync(await Pushes.NextTagsAsync(worker), "h264", audio);

        async Task<OwnProcess> PushAsync(string key) =>
            await (protocol == "srt" ? server.PushSrtAsync(await Pushes.ClipAsync(), owner.Id, key) : server.PushWhipAsync(owner.Id, key));
    }

    private static async Task<string[]> BroadcastsAsync(TargetOwner owner) =>
        [
            .. (await owner.CallAsync("GET", "/broadcasts"))
                .Json.GetProperty("streams")
                .EnumerateArray()
                .Select(each => $"{each.GetProperty("streamId")}"),
        ];

    private Task<string?> BeginAsync(TargetOwner owner) =>
        live
            .Host.Get<ChannelBroadcasts>()
            .JoinOrBeginAsync(owner.Id, Api.Ingest.StreamKeys.SaltOf(owner.PushPath.Split('=')[1]), mayWait: false, Ct);

    private Task<IngestHost> IngestAsync(params string[] settings) =>
        IngestHost.StartAsync([$"LiveApi={live.Host.Http.BaseAddress!.Authority}", "CheckSeconds=0.2", .. settings]);

    private async Task<RtmpClient> WorkerAsync(IngestHost ingest, TargetOwner owner)
    {
        const string Running =
            "select coalesce(max(id), '') from streams where channel_id = $1 and ended_at is null and playback_at is not null";
        var id = await Poll.UntilAsync(
            () => live.Store.ScalarAsync<string>(Running, owner.Id),
            id => id != "",
            StreamRows.Within,
            "a broadcast"
        );
        return await ingest.PlayAsync($"{id}?key={live.Host.Get<PlayKeys>().KeyOf(id)}");
    }
}
