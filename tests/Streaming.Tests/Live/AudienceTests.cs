using System.Net;
using Lifecycle.Contracts.Live;
using Lifecycle.Store.Live;
using Streaming.Tests.Platform;

namespace Streaming.Tests.Live;

/// <summary>What the viewers of streams and channels are shown.</summary>
public sealed class AudienceTests(LiveStack stack) : IClassFixture<LiveStack>
{
    [Theory]
    [InlineData("PROVISIONING", "scheduled")]
    [InlineData("FAILED", "cancelled")]
    public async Task A_stream_that_has_not_begun_shows_its_title_and_state_for_its_entitlement(string status, string state)
    {
        var stream = await stack.BeginAsync(isOpen: false, status: status);
        await stack.Store.ExecuteAsync(
            """update streams set persisted_at = now(), metadata = '{"entitlement":"e"}' where id = $1""",
            stream.Id
        );
        Assert.Equal(HttpStatusCode.NotFound, await stack.Replica.StatusAsync($"{stream.Path}/status"));
        var shown = await UntilAsync($"{stream.Path}/status?entitlement=e", $"\"A title\",\"state\":\"{state}\",\"startTime\"");
        Assert.DoesNotContain("manifest", shown, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_channel_leads_to_its_broadcast_counts_each_viewer_once_across_replicas_and_then_shows_the_recording()
    {
        var (channel, _) = await ChannelAsync("public");
        var status = $"/stream/{channel}/status";
        await UntilAsync(status, "offline");
        Assert.Equal(HttpStatusCode.Conflict, await stack.Replica.StatusAsync($"/stream/{channel}/manifest"));

        var other = await stack.StartReplicaAsync();
        var broadcast = await BroadcastAsync(channel);
        Assert.Equal(channel, Assert.Single(await new LiveAudience(stack.Store.Database).ListPublicAsync(Ct)).Id);
        await UntilAsync(status, $"{broadcast.Path}/manifest");
        using HttpClient client = new(new SocketsHttpHandler { AllowAutoRedirect = false, UseProxy = false });
        using var moved = await client.GetAsync(new Uri(stack.Replica.Address, $"/stream/{channel}/manifest.m3u8"), Ct);
        Assert.Equal(($"{broadcast.Path}/manifest", "no-store"), ($"{moved.Headers.Location}", $"{moved.Headers.CacheControl}"));

        await Task.WhenAll(
            other.StatusAsync($"{status}?viewer=1"),
            other.StatusAsync($"{broadcast.Path}/status?viewer=2"),
            stack.Replica.StatusAsync($"{status}?viewer=3")
        );
        await UntilAsync($"{status}?viewer=1", "\"viewers\":3");
        await stack.Store.ExecuteAsync(
            "update live_sessions set input_at = now() - interval '1 minute' where stream_id = $1",
            broadcast.Id
        );
        await UntilAsync(status, "interrupted");
        await broadcast.EndAsync();
        await broadcast.RecordAsync("READY");
        await UntilAsync(status, "offline"); // it is unlisted
        await stack.Store.ExecuteAsync("update videos set privacy = 'public' where id = $1", broadcast.VideoId);
        await UntilAsync(status, $"/stream/{broadcast.VideoId}/manifest");
        await stack.Store.ExecuteAsync("update videos set privacy = 'private' where id = $1", broadcast.VideoId);
        Assert.DoesNotContain(broadcast.Id, await UntilAsync(status, "offline"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, HttpStatusCode.OK, "manifest?token=")]
    [InlineData(true, HttpStatusCode.NotFound, "offline")]
    public async Task A_private_channel_s_token_opens_its_broadcasts_but_no_rehearsal(bool isRehearsal, HttpStatusCode played, string shown)
    {
        var (channel, owner) = await ChannelAsync("private");
        using SigningPair key = new() { Id = Guid.CreateVersion7() };
        await stack.Store.ExecuteAsync(
            "insert into signing_keys (id, owner_id, name, public_key) values ($1, $2, 'test', $3)",
            key.Id,
            owner,
            key.PublicKey
        );
        var (broadcast, token) = (await BroadcastAsync(channel, isRehearsal), key.Token(SigningPair.Claims(channel)));
        foreach (var path in (string[])[$"/stream/{channel}/status", $"/stream/{channel}/manifest", $"{broadcast.Path}/status"])
        {
            Assert.Equal(HttpStatusCode.NotFound, await stack.Replica.StatusAsync(path));
        }

        await UntilAsync($"/stream/{channel}/status?token={token}", shown);
        Assert.Equal(played, await stack.Replica.StatusAsync($"{broadcast.Path}/manifest/480p?token={token}"));
        Assert.DoesNotContain(await new LiveAudience(stack.Store.Database).ListPublicAsync(Ct), each => each.Id == channel);
    }

    [Fact]
    public async Task A_channel_shows_its_previous_recording_until_the_owner_publishes_the_last_one()
    {
        var (channel, _) = await ChannelAsync("unlisted");
        const string Complete = "update streams set status = 'COMPLETE' where id = $1";
        var previous = await BroadcastAsync(channel);
        await stack.Store.ExecuteAsync(Complete, previous.Id);
        await previous.EndAsync();
        await previous.RecordAsync("READY");
        var last = await BroadcastAsync(channel);
        await stack.Store.ExecuteAsync("update streams set has_private_recording = true where id = $1", last.Id);
        await UntilAsync($"/stream/{channel}/status", $"{last.Path}/manifest");

        await stack.Store.ExecuteAsync(Complete, last.Id);
        await last.EndAsync();
        Assert.Equal(HttpStatusCode.NotFound, await stack.Replica.StatusAsync($"{last.Path}/manifest"));
        await UntilAsync($"/stream/{channel}/status", $"{previous.VideoId}");
        await last.RecordAsync("READY");
        await UntilAsync($"/stream/{channel}/status", $"{last.VideoId}");
    }

    [Fact]
    public async Task An_unfinished_recording_is_shown_if_the_live_segments_lack_much_of_it()
    {
        var broadcast = await BroadcastAsync((await ChannelAsync("unlisted")).Id);
        await broadcast.EndAsync();
        await broadcast.RecordAsync("PROCESSING");
        await stack.Store.ExecuteAsync(
            """
            with job as (insert into jobs (id, video_id, state, version) values ($1, $1, 'processing', 1))
            insert into outlines (job_id, outline) values ($1, '{}')
            """,
            broadcast.VideoId
        );
        const string Probed = "update videos set probe = jsonb_build_object('durationSeconds', $2) where id = $1";
        await stack.Store.ExecuteAsync(Probed, broadcast.VideoId, 5);
        await UntilAsync($"{broadcast.Path}/status", $"{broadcast.Path}/manifest");
        await stack.Store.ExecuteAsync(Probed, broadcast.VideoId, 60);
        await UntilAsync($"{broadcast.Path}/status", $"{broadcast.VideoId}/manifest?seekable=1");
    }

    private Task<string> UntilAsync(string path, string text) =>
        Poll.UntilAsync(
            () => stack.Replica.Client.GetStringAsync(path, Ct),
            body => body.Contains(text, StringComparison.Ordinal),
            Timely.Within(20),
            text
        );

    private async Task<(string Id, Guid Owner)> ChannelAsync(string visibility)
    {
        var (id, owner) = (ChannelIds.New(), Guid.CreateVersion7());
        await stack.Store.ExecuteAsync(
            """
            with account as (insert into users (id, email, password_hash, role) values ($2, $1 || '@example.com', '', 'user'))
            insert into channels (id, owner_id, title, visibility, latency, reconnect_seconds, slots, passthrough, is_rehearsal)
            values ($1, $2, 'Sunday', $3, 'normal', 60, 1, true, false)
            """,
            id,
            owner,
            visibility
        );
        return (id, owner);
    }

    private async Task<Broadcast> BroadcastAsync(string channel, bool isRehearsal = false)
    {
        var broadcast = await stack.BeginAsync();
        await broadcast.ConnectAsync();
        await broadcast.AddAsync(2);
        await stack.Store.ExecuteAsync(
            """
            with fed as (update live_sessions set input_at = now() + interval '1 hour', generation = 1 where stream_id = $1)
            update streams s set channel_id = c.id, owner_id = c.owner_id, is_rehearsal = $3, live_at = now(),
                metadata = jsonb_build_object('visibility', c.visibility)
            from channels c where s.id = $1 and c.id = $2
            """,
            broadcast.Id,
            channel,
            isRehearsal
        );
        return broadcast;
    }
}
