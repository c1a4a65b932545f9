using Lifecycle.Store.Live;
using Live.Tests.Restreams;
using Live.Tests.Rtmp;

namespace Live.Tests;

/// <summary>What a broadcaster learns about a push that does not work, from the real ingest and Live.Api.</summary>
public sealed class BroadcasterMessageTests(LiveFixture live) : IClassFixture<LiveFixture>, IDisposable
{
    private const string Refused = "The push was refused. ";
    private const string WrongKey = $"{Refused}Check the stream key.";
    private const string TooFast = "exceeds the maximum of 50 Mbit/s";

    private readonly DirectoryInfo _spool = Directory.CreateTempSubdirectory();

    public void Dispose() => _spool.Delete(recursive: true);

    [Fact]
    public async Task A_stream_s_key_is_blamed_only_if_it_is_wrong()
    {
        var owner = await TargetOwner.OfStreamAsync(live);
        await using var ingest = await IngestAsync();
        await using var untrusted = await IngestAsync(
            "AdvertisedHost=127.0.0.1",
            "Secret=another secret, which is as long as it has to be"
        );
        Assert.Equal(WrongKey, await ingest.RefusalAsync($"{owner.PushPath}x"));
        Assert.StartsWith($"{Refused}The server is unavailable.", await untrusted.RefusalAsync(owner.PushPath), StringComparison.Ordinal);

        await live.Store.ExecuteAsync(
            """
            insert into live_pushes (id, stream_id, generation, is_finished) select gen_random_uuid(), $1, generate_series(1, 1000), true
            """,
            owner.Id
        );
        Assert.Contains("reconnected too often", await ingest.RefusalAsync($"{owner.PushPath}&backlog=1"), StringComparison.Ordinal);

        await live.Host.PutAsync(Requests.Status(owner.Id, "FAILED"), owner.Token);
        Assert.Equal($"{Refused}The stream has ended, or is not ready yet.", await ingest.RefusalAsync(owner.PushPath));
    }

    [Fact]
    public async Task A_channel_s_key_is_blamed_only_if_it_was_replaced()
    {
        var owner = await TargetOwner.OfChannelAsync(live.Host);
        await using var ingest = await IngestAsync();
        var rotated = $"{(await owner.CallAsync("POST", "/rotate-key")).Json.GetProperty("pushUrl")}".Split('/')[^1];
        await live.Store.ExecuteAsync(
            "update users set role = 'viewer' where id = (select owner_id from channels where id = $1)",
            owner.Id
        );

        Assert.Equal(WrongKey, await ingest.RefusalAsync(owner.PushPath));
        Assert.Equal($"{Refused}The channel cannot begin a broadcast. Its page says why.", await ingest.RefusalAsync(rotated));
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task The_owner_of_an_input_above_the_limit_is_notified_although_its_slow_worker_is_disconnected()
    {
        await using var events = await live.Servers.TapAsync();
        var owner = await TargetOwner.OfStreamAsync(live);
        await using var ingest = await IngestAsync();
        using var worker = await ingest.PlayAsync($"{owner.Id}?key={live.Host.Get<PlayKeys>().KeyOf(owner.Id)}"); // and reads nothing
        using var encoder = await ingest.PublishAsync(owner.PushPath);
        var time = 0u;

        await SendAsync(megabitsPerSecond: 40, seconds: 4);
        Assert.DoesNotContain(TooFast, (await owner.CallAsync("GET")).Text, StringComparison.Ordinal);

        await SendAsync(megabitsPerSecond: 120, seconds: 3);
        await ingest.LoggedAsync("The client reads too slowly");
        Assert.Contains(TooFast, (await owner.CallAsync("GET")).Text, StringComparison.Ordinal);
        await Poll.UntilAsync(
            () => events.Of(owner.Id).Exists(heard => $"{heard.Body}".Contains(TooFast, StringComparison.Ordinal)),
            StreamRows.Within,
            "the event"
        );

        await SendAsync(megabitsPerSecond: 8, seconds: 12);
        Assert.DoesNotContain(TooFast, (await owner.CallAsync("GET")).Text, StringComparison.Ordinal);

        // Returns when all is stored but the open piece, which has at most 3 MiB.
        async Task SendAsync(int megabitsPerSecond, uint seconds)
        {
            for (var end = time + (seconds * 1000); time < end; time += 40)
            {
                await encoder.SendAsync(Messages.Video(time, "1701", megabitsPerSecond * 5000));
            }

            await Poll.UntilAsync(
                () => live.Store.ScalarAsync<long>("select stored_milliseconds from live_pushes where stream_id = $1", owner.Id),
                stored => stored >= time - 80 - (28_000 / megabitsPerSecond),
                StreamRows.Within,
                "the stored pieces"
            );
        }
    }

    private Task<IngestHost> IngestAsync(params string[] settings) =>
        IngestHost.StartAsync([
            $"LiveApi={live.Host.Http.BaseAddress!.Authority}",
            $"Secret={LiveHost.PlaySecret}",
            $"--Spool:Path={_spool.FullName}",
            .. settings,
        ]);
}
