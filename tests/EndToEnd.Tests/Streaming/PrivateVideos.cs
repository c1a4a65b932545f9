using System.Net;
using System.Net.Http.Json;
using System.Text.RegularExpressions;
using EndToEnd.Tests.ChunkStore;
using EndToEnd.Tests.Live;

namespace EndToEnd.Tests.Streaming;

/// <summary>Private videos and streams on the whole platform, with the caches of the gateway, the replicas and a CDN filled.</summary>
public sealed partial class PrivateVideos(Platform platform)
{
    private const int Viewers = 16;
    private const int RequestsPerViewer = 60;

    private static readonly TimeSpan _changesWithin = TimeSpan.FromSeconds(60);

    private static readonly TimeSpan _startsWithin = TimeSpan.FromSeconds(60);

    private IEnumerable<Uri> Servers => ((string[])["gateway", "streaming-api-1", "streaming-api-2"]).Select(platform.Address);

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_change_of_visibility_is_seen_within_60_s_at_every_server_and_cache()
    {
        using var owner = await Account.NewAsync(platform);
        var video = await ReadyAsync(owner);
        string[] paths =
        [
            .. await PathsAsync(video, ""),
            .. ((string[])["poster", "storyboard.vtt", "storyboard.jpg", "conformance"]).Select(name => $"/stream/{video}/{name}"),
        ];
        Uri[] addresses = [.. Servers.Append(platform.Cdn.Address).SelectMany(server => paths.Select(path => new Uri(server, path)))];
        await AllAreAsync(addresses, HttpStatusCode.OK);
        await ShowAsync(owner, video, "private");
        await AllAreAsync(addresses, HttpStatusCode.NotFound);
        await ShowAsync(owner, video, "unlisted");
        await AllAreAsync(addresses, HttpStatusCode.OK);
    }

    [Fact]
    public async Task Only_a_valid_token_gets_a_byte_of_a_video_or_a_live_stream_whatever_was_requested_before()
    {
        await Pool.IdleAsync(platform);
        using var owner = await Account.NewAsync(platform);
        using var stranger = await Account.NewAsync(platform);
        using var key = await AddKeyAsync(owner);
        using var revoked = await AddKeyAsync(owner);
        using var foreign = await AddKeyAsync(stranger);

        var video = await ReadyAsync(owner);
        foreach (var path in Amount.IsFull ? await PathsAsync(video, "") : [])
        {
            Assert.NotEmpty(await platform.Http.GetByteArrayAsync(path, Ct)); // the gateway keeps these for 30 s
        }

        await ShowAsync(owner, video, "private");
        TestStream stream = new(platform, owner, TestStream.NewId());
        await using var broadcaster = await BroadcastAsync(owner, stream);
        var streamToken = key.Token(SigningPair.Claims(stream.Id));
        await AllAreAsync([new($"{stream.Manifest}?token={streamToken}")], HttpStatusCode.OK);

        List<Content> contents = [];
        List<Uri> ending = [];
        foreach (var id in (object[])[video, stream.Id])
        {
            var (good, ended) = (key.Token(SigningPair.Claims(id)), revoked.Token(SigningPair.Claims(id)));
            var parts = good.Split('.');
            string[] wrong =
            [
                "",
                ended,
                key.Token(SigningPair.Claims(id, exp: -1)),
                foreign.Token(SigningPair.Claims(id)),
                $"{parts[0]}.{parts[1]}.{(parts[2][0] == 'A' ? 'B' : 'A')}{parts[2][1..]}",
            ];
            foreach (var path in await PathsAsync(id, $"?token={good}"))
            {
                contents.Add(new(path, await platform.Http.GetByteArrayAsync($"{path}?token={good}", Ct), good, wrong));
                ending.AddRange(Servers.SelectMany(server => (Uri[])[new(server, path), new(server, $"{path}?token={ended}")]));
            }
        }

        await AllAreAsync([.. ending.Where(address => address.Query.Length > 0)], HttpStatusCode.OK);
        using var deleted = await owner.Http.DeleteAsync($"/api/v1/signing-keys/{revoked.Id}", Ct);
        Assert.Equal(HttpStatusCode.NoContent, deleted.StatusCode);
        await AllAreAsync(ending, HttpStatusCode.NotFound);
        await Task.WhenAll(Enumerable.Range(0, Viewers).Select(viewer => RequestAsync(new(viewer), [.. contents])));

        Assert.Equal((0, ""), await broadcaster.FinishAsync());
        var recording = await stream.RecordedAsync();
        await AllAreAsync([new($"{recording}?token={streamToken}")], HttpStatusCode.OK);
        await AllAreAsync([recording], HttpStatusCode.NotFound);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task The_chunk_store_and_its_player_have_nothing_of_a_private_video_after_60_s()
    {
        using var owner = await Account.NewAsync(platform);
        var (video, _) = await owner.Http.UploadChunksAsync(await Library.ShortClipAsync());
        Uri[] addresses =
        [
            new(platform.Address("gateway"), $"/manifest/{video}"),
            new(platform.Address("smart-client"), $"/api/stream/{video}"),
            .. (await platform.ChunksAsync(video)).SelectMany(StoredChunks.AddressesOf).Select(address => new Uri(address)),
        ];
        await AllAreAsync(addresses, HttpStatusCode.OK);
        await ShowAsync(owner, video, "private");
        await AllAreAsync(addresses, HttpStatusCode.NotFound);
    }

    /// <summary>Requests random contents from random servers, half of them with a wrong token.</summary>
    private async Task RequestAsync(Random random, Content[] contents)
    {
        Uri[] servers = [.. Servers];
        for (var i = 0; i < RequestsPerViewer; i++)
        {
            var content = contents[random.Next(contents.Length)];
            var isGood = random.Next(2) == 0;
            var token = isGood ? content.Token : content.Wrong[random.Next(content.Wrong.Length)];
            Uri address = new(servers[random.Next(servers.Length)], $"{content.Path}?token={token}");
            using var answer = await platform.Http.GetAsync(address, Ct);
            Assert.Equal((address, isGood ? HttpStatusCode.OK : HttpStatusCode.NotFound), (address, answer.StatusCode));
            if (isGood && content.Path.Contains("/segment/", StringComparison.Ordinal)) // live playlists change
            {
                Assert.Equal(content.Bytes, await answer.Content.ReadAsByteArrayAsync(Ct));
            }
        }
    }

    private async Task<Guid> ReadyAsync(Account owner)
    {
        var video = await owner.Http.UploadAsync(await Library.ShortClipAsync());
        await platform.EndsAsync(video, "READY");
        return video;
    }

    private async Task<Broadcaster> BroadcastAsync(Account owner, TestStream stream)
    {
        await owner.PostAsync(
            "/streams",
            new
            {
                streamId = stream.Id,
                title = "A private show",
                startTime = $"{TimeProvider.System.GetUtcNow():yyyy-MM-dd'T'HH:mm:ssK}",
                ingestEndpoints = new[] { new { protocol = "rtmp", url = TestStream.IngestUrl(platform, stream.Id) } },
                metadata = new { visibility = "private" },
            }
        );
        await stream.WorkflowAsync("AwaitLifecycleConfirmation", _startsWithin);
        return Broadcaster.Push(await stream.PushUrlAsync());
    }

    private static async Task ShowAsync(Account owner, Guid video, string visibility)
    {
        using var changed = await owner.Http.PatchAsJsonAsync($"/api/v1/videos/{video}", new { visibility }, Ct);
        Assert.Equal(HttpStatusCode.OK, changed.StatusCode);
    }

    private static async Task<SigningPair> AddKeyAsync(Account owner)
    {
        SigningPair key = new();
        var added = await owner.PostAsync("/api/v1/signing-keys", new { name = "test", public_key = key.PublicPem });
        key.Id = added.GetProperty("id").GetGuid();
        return key;
    }

    private Task AllAreAsync(IReadOnlyCollection<Uri> addresses, HttpStatusCode status) =>
        Poll.UntilAsync(
            async () =>
            {
                List<string> others = [];
                foreach (var address in addresses)
                {
                    using var answer = await platform.Http.GetAsync(address, HttpCompletionOption.ResponseHeadersRead, Ct);
                    others.AddRange(answer.StatusCode == status ? [] : [$"{answer.StatusCode} {address}"]);
                }

                return string.Join('\n', others);
            },
            others => others.Length == 0,
            _changesWithin,
            $"{status} everywhere"
        );

    /// <summary>Returns the paths of the playlists and segments that a player loads, without their query.</summary>
    private async Task<IReadOnlyList<string>> PathsAsync(object id, string query)
    {
        List<string> paths = [$"/stream/{id}/manifest"];
        for (var i = 0; i < paths.Count; i++)
        {
            if (paths[i].Contains("/manifest", StringComparison.Ordinal))
            {
                var playlist = await platform.Http.GetStringAsync(paths[i] + query, Ct);
                paths.AddRange(Link().Matches(playlist).Select(link => $"/stream/{id}/{link.Groups["path"].Value}").Except(paths));
            }
        }

        return paths;
    }

    [GeneratedRegex("""(?:^|URI=")(?:\.\./)?(?<path>(?:manifest|segment)/[^"?\s]+)""", RegexOptions.Multiline, 1000)]
    private static partial Regex Link();

    /// <param name="Wrong">Tokens that must not open it.</param>
    private sealed record Content(string Path, byte[] Bytes, string Token, string[] Wrong);
}
