using Aspire.Hosting.Testing;
using Lifecycle.Store.Live;

namespace Streaming.Tests.Live;

/// <summary>Tests the caching of popular live playlists in gateways (ADR 33).</summary>
public sealed class HeldPlaylistTests(LiveStack stack) : IClassFixture<LiveStack>
{
    private const string AllPopular = "Streaming:Live:PopularPollsPerSecond=1";

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_player_that_alternates_between_two_caching_gateways_never_goes_back()
    {
        // The second replica learns of the holds from the database.
        var holding = await stack.StartReplicaAsync(AllPopular);
        await using var first = await LoneGateway.CreateAsync(_ => $"server {holding.Client.BaseAddress!.Authority};");
        await using var second = await LoneGateway.CreateAsync(_ => $"server {stack.Replica.Client.BaseAddress!.Authority};");
        await Task.WhenAll(first.StartAsync(Ct), second.StartAsync(Ct));
        using var one = first.Application.CreateHttpClient("gateway", "http");
        using var other = second.Application.CreateHttpClient("gateway", "http");
        var broadcast = await BeginAsync();

        HttpClient[] clients = [one, other, stack.Replica.Client];
        Listing last = new(0, 0, [], 0, HasEnded: false);
        HashSet<(HttpClient Gateway, long Last)> cached = [];
        await Poll.UntilAsync(
            async () =>
            {
                await Task.WhenAll(broadcast.AddAsync(2, 2), PollAllAsync());
                return clients[..2].Min(gateway => cached.Count(each => each.Gateway == gateway));
            },
            playlists => playlists >= 4,
            Timely.Within(20),
            "Each gateway has served four playlists from its cache"
        );
        await broadcast.EndAsync();
        await Poll.UntilAsync(PollAllAsync, hasEnded => hasEnded, Timely.Within(10), "The playlist ends");
        Assert.Equal(broadcast.Count - 1, last.Last);

        async Task<bool> PollAllAsync()
        {
            foreach (var client in Enumerable.Repeat(clients, 5).SelectMany(round => round))
            {
                using var answer = await client.GetAsync($"{broadcast.Path}/manifest/480p");
                var now = Listing.Read(await answer.EnsureSuccessStatusCode().Content.ReadAsStringAsync());
                Assert.True(now.First >= last.First && now.Last >= last.Last && (now.HasEnded || !last.HasEnded), $"{now} after {last}");
                last = now;
                if (answer.Headers.TryGetValues("X-Cache-Status", out var status) && status.Single() == "HIT")
                {
                    cached.Add((client, now.Last));
                }
            }
            return last.HasEnded;
        }
    }

    [Fact]
    public async Task A_hold_hides_later_segments_and_the_end_until_it_expires()
    {
        var broadcast = await BeginAsync();
        await HoldUntilAsync(broadcast, "2100-01-01Z");
        await broadcast.AddAsync(2);
        await broadcast.EndAsync();
        var before = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds();
        var (last, hasEnded, expires) = await PollAsync(broadcast);
        Assert.Equal((0, false, '@'), (last, hasEnded, expires[0]));
        Assert.InRange(long.Parse(expires[1..]), before, TimeProvider.System.GetUtcNow().ToUnixTimeSeconds());

        await HoldUntilAsync(broadcast, "2000-01-01Z");
        await new LiveCatalogue(stack.Store.Database).HoldAsync(broadcast.Id, Ct); // an ended stream is not held again
        Assert.Equal((1, true, "0"), await PollAsync(broadcast));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_hold_is_renewed_before_its_end_only_if_it_hides_no_segment(bool hasNewSegment)
    {
        var broadcast = await BeginAsync();
        await (hasNewSegment ? broadcast.AddAsync(2) : Task.CompletedTask);
        // One transaction, in which now() stands still.
        await stack.Store.ExecuteAsync(
            $"""
            update live_sessions set held_sequence = 0, held_until = now() + interval '1 microsecond' where stream_id = '{broadcast.Id}';
            select hold_playlists('{broadcast.Id}');
            """
        );
        const string IsRenewed =
            "select held_sequence = 0 and extract(microseconds from held_until)::int % 1000000 = 50000 from live_sessions";
        Assert.Equal(!hasNewSegment, await stack.Store.ScalarAsync<bool>($"{IsRenewed} where stream_id = $1", broadcast.Id));
        Assert.Equal(0, await stack.Store.ScalarAsync<long>("select held_sequence from live_sessions where stream_id = $1", broadcast.Id));
    }

    [Fact]
    public async Task A_playlist_with_an_entitlement_is_not_cached_even_during_a_hold()
    {
        var broadcast = await BeginAsync("secret");
        await HoldUntilAsync(broadcast, "2100-01-01Z");
        Assert.Equal((0, false, "0"), await PollAsync(broadcast, "?entitlement=secret"));
    }

    [Fact]
    public async Task A_stream_with_few_viewers_is_never_held()
    {
        var broadcast = await BeginAsync();
        for (var last = 0; last < 5; last++)
        {
            Assert.Equal((last, false, "0"), await PollAsync(broadcast));
            await broadcast.AddAsync(2);
        }
    }

    [Fact]
    public async Task A_popular_stream_plays_on_if_the_database_refuses_its_holds()
    {
        var (replica, broadcast) = (await stack.StartReplicaAsync(AllPopular), await BeginAsync());
        await stack.Store.ExecuteAsync($"alter table live_sessions add check (stream_id <> '{broadcast.Id}' or held_until is null)");
        await PollAsync(broadcast, client: replica.Client);
        await broadcast.AddAsync(2);
        Assert.Equal((1, false, "0"), await PollAsync(broadcast, client: replica.Client));
    }

    private async Task<Broadcast> BeginAsync(string? entitlement = null)
    {
        var broadcast = await stack.BeginAsync(entitlement);
        await broadcast.ConnectAsync();
        await broadcast.AddAsync(2);
        return broadcast;
    }

    private Task HoldUntilAsync(Broadcast broadcast, string time) =>
        stack.Store.ExecuteAsync(
            "update live_sessions set held_sequence = 0, held_until = $2::timestamptz where stream_id = $1",
            broadcast.Id,
            time
        );

    /// <summary>Polls as a gateway does.</summary>
    private async Task<(long Last, bool HasEnded, string Expires)> PollAsync(
        Broadcast broadcast,
        string query = "",
        HttpClient? client = null
    )
    {
        using HttpRequestMessage request = new(HttpMethod.Get, $"{broadcast.Path}/manifest/480p{query}");
        request.Headers.Add("X-Cache-Key", broadcast.Path);
        using var answer = await (client ?? stack.Replica.Client).SendAsync(request);
        var listing = Listing.Read(await answer.Content.ReadAsStringAsync());
        return (listing.Last, listing.HasEnded, answer.Headers.GetValues("X-Accel-Expires").Single());
    }
}
