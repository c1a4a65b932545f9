using System.Net;
using System.Security.Cryptography;
using System.Text;
using Lifecycle.Contracts.Live;
using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Live;
using Lifecycle.Store.Objects;
using Microsoft.Extensions.Options;
using Streaming.Tests.Platform;
using Testing.Media;

namespace Streaming.Tests.Live;

/// <summary>Tests parts, blocking reload and preload hints. The parts are listed by the worker's own transaction.</summary>
public sealed class LowLatencyTests(LiveStack stack) : IClassFixture<LiveStack>
{
    private static readonly string[] _tracks = ["480p", "240p", "audio"];

    private Broadcast _broadcast = null!;
    private int _parts;

    [Fact]
    public async Task Every_replica_lists_the_same_parts_also_across_a_discontinuity()
    {
        await BeginAsync();
        await GetAsync("manifest/240p");
        await AddAsync(generation: null);
        const string Expected = """
            #EXTM3U
            #EXT-X-VERSION:7
            #EXT-X-INDEPENDENT-SEGMENTS
            #EXT-X-TARGETDURATION:2
            #EXT-X-MEDIA-SEQUENCE:0
            #EXT-X-DISCONTINUITY-SEQUENCE:0
            #EXT-X-SERVER-CONTROL:HOLD-BACK=6.0,CAN-BLOCK-RELOAD=YES,PART-HOLD-BACK=1.080
            #EXT-X-PART-INF:PART-TARGET=0.360
            #EXT-X-MAP:URI="../segment/v1-240p-init.mp4"
            #EXT-X-PROGRAM-DATE-TIME:1970-01-01T00:00:00.000Z
            #EXT-X-PART:DURATION=0.320000,URI="../segment/v0-240p-00000.m4s",INDEPENDENT=YES
            #EXT-X-PART:DURATION=0.320000,URI="../segment/v0-240p-00001.m4s"
            #EXTINF:0.640000,
            ../segment/v1-240p-00000.m4s
            #EXT-X-DISCONTINUITY
            #EXT-X-MAP:URI="../segment/v2-240p-init.mp4"
            #EXT-X-PROGRAM-DATE-TIME:1970-01-01T00:00:00.640Z
            #EXT-X-PART:DURATION=0.320000,URI="../segment/v0-240p-00002.m4s",INDEPENDENT=YES
            #EXT-X-PRELOAD-HINT:TYPE=PART,URI="../segment/v0-240p-00003.m4s"
            #EXT-X-RENDITION-REPORT:URI="480p",LAST-MSN=1,LAST-PART=0
            #EXT-X-RENDITION-REPORT:URI="audio",LAST-MSN=1,LAST-PART=0

            """;
        Assert.Equal(Expected, await GetAsync("manifest/240p"));
        Assert.Equal(Expected, await (await stack.StartReplicaAsync()).Client.GetStringAsync($"{_broadcast.Path}/manifest/240p", Ct));
    }

    [Fact]
    public async Task A_replay_lists_no_part_of_the_unfinished_segment()
    {
        await BeginAsync();
        while (_parts < 41)
        {
            await AddAsync();
        }

        await stack.Store.ExecuteAsync("update streams set status = 'COMPLETE' where id = $1", _broadcast.Id);

        Assert.EndsWith("../segment/v1-240p-00019.m4s\n", await GetAsync("manifest/replay-240p"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Requests_wait_for_their_part_their_segment_or_the_end()
    {
        await BeginAsync();
        var (hinted, segment, never) = (
            GetAsync("segment/v0-480p-00002.m4s"),
            GetAsync("manifest/480p?_HLS_msn=1"),
            GetAsync("manifest/480p?_HLS_msn=2")
        );
        Task<string>[] parts = [GetAsync("manifest/480p?_HLS_msn=1&_HLS_part=0"), GetAsync("manifest/480p?_HLS_msn=0&_HLS_part=2")];
        Assert.Contains("LAST-MSN=0,LAST-PART=1", await GetAsync("manifest/480p?_HLS_msn=0&_HLS_part=1"), StringComparison.Ordinal);
        await AddAsync();
        Assert.Equal("480p-2", await hinted);
        Assert.All(await Task.WhenAll(parts), playlist => Assert.Contains("LAST-MSN=1,LAST-PART=0", playlist, StringComparison.Ordinal));
        await AddAsync();
        await _broadcast.EndAsync();
        Assert.Contains("v1-480p-00001.m4s\n", await segment, StringComparison.Ordinal);
        Assert.EndsWith("v1-480p-00001.m4s\n#EXT-X-ENDLIST\n", await never, StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_cannot_come_soon_is_refused()
    {
        await BeginAsync();
        foreach (
            var query in (string[])["msn=3", "part=0", "msn=-1", "msn=x", "msn=1&_HLS_part=21", "msn=1&_HLS_part=", "msn=0&_HLS_msn=1"]
        )
        {
            (
                await stack.Replica.RefusesAsync(
                    HttpStatusCode.BadRequest,
                    "invalid-reload",
                    $"{_broadcast.Path}/manifest/480p?_HLS_{query}"
                )
            ).Dispose();
        }

        foreach (var part in (string[])["480p-00099.m4s", "720p-00000.m4s", "480p-init.mp4"])
        {
            (
                await stack.Replica.RefusesAsync(HttpStatusCode.NotFound, "unknown-segment", $"{_broadcast.Path}/segment/v0-{part}")
            ).Dispose();
        }
    }

    [Fact]
    public async Task A_private_stream_guards_its_parts_and_puts_the_token_into_every_address()
    {
        await BeginAsync();
        using SigningPair key = new() { Id = Guid.CreateVersion7() };
        await stack.Store.ExecuteAsync(
            """
            with owner as (insert into users (id, email, password_hash, role) values ($2, 'a@example.com', '', 'user')),
            key as (insert into signing_keys (id, owner_id, name, public_key) values ($2, $2, 'test', $3))
            update streams set metadata = '{"visibility":"private"}', owner_id = $2 where id = $1
            """,
            _broadcast.Id,
            key.Id,
            key.PublicKey
        );
        var claims = SigningPair.Claims(_broadcast.Id);
        claims["max_height"] = 240;
        var token = $"?token={key.Token(claims)}";
        foreach (
            var route in (string[])
                ["segment/v0-240p-00001.m4s", "segment/v0-240p-00002.m4s", "manifest/240p?_HLS_msn=1", $"segment/v0-480p-00001.m4s{token}"]
        )
        {
            Assert.Equal(HttpStatusCode.NotFound, (await Assert.ThrowsAsync<HttpRequestException>(() => GetAsync(route))).StatusCode);
        }

        Assert.Equal("240p-1", await GetAsync($"segment/v0-240p-00001.m4s{token}"));
        using var response = await stack.Replica.Client.GetAsync($"{_broadcast.Path}/manifest/240p{token}&_HLS_msn=0&_HLS_part=1", Ct);
        var addresses = (await response.Content.ReadAsStringAsync(Ct)).Split("URI=\"")[1..].Select(rest => rest.Split('"')[0]);
        Assert.Equal(5, addresses.Count(address => address.EndsWith(token, StringComparison.Ordinal)));
        Assert.Equal((5, true), (addresses.Count(), response.Headers.CacheControl!.NoStore));
    }

    [Fact]
    public async Task A_member_s_token_opens_a_channel_s_parts_only_while_the_member_has_a_grant()
    {
        await BeginAsync();
        using SigningPair key = new() { Id = Guid.CreateVersion7() };
        var (channel, member) = ("ch_0123456789abcdef", Guid.NewGuid());
        await stack.Store.ExecuteAsync(
            """
            with people as (
                insert into users (id, email, password_hash, role)
                select id, id || '@example.com', '', 'user' from unnest(array[$2, $5]) id),
            key as (insert into signing_keys (id, owner_id, name, public_key) values ($2, $2, 'test', $3)),
            channel as (
                insert into channels (id, owner_id, title, visibility, latency, reconnect_seconds, slots, passthrough, is_rehearsal)
                values ($4, $2, 'Sunday', 'private', 'low', 60, 1, true, false))
            update streams set metadata = '{"visibility":"private"}', owner_id = $2, channel_id = $4 where id = $1
            """,
            _broadcast.Id,
            key.Id,
            key.PublicKey,
            channel,
            member
        );
        var claims = SigningPair.Claims(channel);
        claims["vp_user"] = member;
        await stack.Store.GrantAsync("channel", channel, member, "viewer");
        await ExpectAsync(HttpStatusCode.OK);
        await stack.Store.ExecuteAsync("delete from group_members where user_id = $1", member);
        await ExpectAsync(HttpStatusCode.NotFound);

        // Each token has another signature, so the replica asks the database.
        Task ExpectAsync(HttpStatusCode status) =>
            Assert.AllAsync((string[])["status", "manifest", "manifest/240p", "segment/v0-240p-00001.m4s"], async route =>
                Assert.Equal(status, await stack.Replica.StatusAsync($"{_broadcast.Path}/{route}?token={key.Token(claims)}"))
            );
    }

    private async Task<string> GetAsync(string route)
    {
        var text = await stack.Replica.Client.GetStringAsync($"{_broadcast.Path}/{route}", Ct);
        if (route.StartsWith("manifest", StringComparison.Ordinal))
        {
            HlsRules.Check(route, text);
        }

        return text;
    }

    private async Task BeginAsync()
    {
        _broadcast = await stack.BeginAsync();
        await AddAsync(generation: null);
        await AddAsync();
    }

    /// <summary>Adds a part twice, as a worker does after a lost response. Every second part completes a segment.</summary>
    private async Task AddAsync(int? generation = 1)
    {
        var number = _parts++;
        var parts = await Task.WhenAll(_tracks.Select(PutAsync));
        SegmentSet set = new(
            generation,
            [
                .. _tracks.Zip((int?[])[480, 240, null], (name, size) =>
                    new LiveTrack(name, size is null ? "audio" : "video", name, 1, "", "x", size ?? 1, size, size, 25)
                ),
            ],
            [.. parts.Where(_ => number % 2 == 1).Select(part => part with { Key = $"{part.Key}-whole", Duration = 0.64 })],
            number * 320,
            _parts * 320
        )
        {
            Parts = parts,
            IsIndependent = number % 2 == 0,
        };
        ClaimedSession session = new(_broadcast.Id, LiveSessionState.Encoding, 1, Broadcast.LeaseToken, 1, true, [], default, null);
        LiveSegments segments = new(stack.Store.Database, new(Options.Create(new StreamOptions())));
        Assert.Equal((await segments.CommitAsync(session, set, Ct))!.Value, await segments.CommitAsync(session, set, Ct));

        async Task<LiveSegment> PutAsync(string track)
        {
            var (key, content) = ($"{ObjectKeys.Stream(_broadcast.Id)}{track}-{number}", Encoding.ASCII.GetBytes($"{track}-{number}"));
            await stack.Store.Get<ObjectStore>().PutAsync(key, new MemoryStream(content), Ct);
            return new(track, key, content.Length, Convert.ToHexStringLower(SHA256.HashData(content)), 0.32, DateTimeOffset.UnixEpoch);
        }
    }
}
