using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Lifecycle.Contracts.Videos;
using Streaming.Tests.Platform;

namespace Streaming.Tests.Private;

/// <summary>Who can see a private video, in every answer about it.</summary>
public sealed partial class PrivateVideoTests(Stack stack) : IClassFixture<Stack>, IAsyncLifetime
{
    private static readonly string[] _routes =
    [
        "manifest",
        "manifest.m3u8",
        "manifest/720p.m3u8",
        "manifest/720p",
        "manifest/720p-iframes",
        "manifest/audio",
        "segment/v1-720p-init.mp4",
        "segment/v1-720p-00001.m4s",
        "segment/v1-audio-00000.m4s",
        "poster",
        "storyboard.vtt",
        "storyboard.jpg",
        "conformance",
    ];

    private Guid _owner;
    private SigningPair _key = null!;
    private SeededVideo _video = null!;

    private string Path => $"/stream/{_video.Id}";

    public async ValueTask InitializeAsync()
    {
        (_owner, _key) = await stack.Library.AddOwnerAsync();
        _video = await stack.Library.ReadyAsync();
        await stack.Library.ShowAsync(_video.Id, _owner, "private");
    }

    public ValueTask DisposeAsync()
    {
        _key.Dispose();
        return default;
    }

    [Fact]
    public async Task A_valid_token_opens_everything_and_no_cache_may_keep_it()
    {
        var query = $"?token={_key.Token(SigningPair.Claims(_video.Id))}";
        foreach (var route in _routes)
        {
            using var answer = await stack.Replica.GetAsync($"{Path}/{route}{query}", ("Accept-Encoding", "br"));
            Assert.Equal(
                (HttpStatusCode.OK, "no-store, private", "0"),
                (answer.StatusCode, answer.Headers.CacheControl!.ToString(), answer.Header("X-Accel-Expires"))
            );
        }

        foreach (var (id, bytes) in _video.Segments)
        {
            Assert.Equal(bytes, await stack.Replica.Client.GetByteArrayAsync($"{Path}/segment/{id}{query}", Ct));
        }
    }

    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("none")]
    [InlineData("an empty one")]
    [InlineData("no JWT")]
    [InlineData("twice")]
    [InlineData("expired")]
    [InlineData("without exp")]
    [InlineData("longer than 7 days")]
    [InlineData("not valid yet")]
    [InlineData("without sub")]
    [InlineData("another video's")]
    [InlineData("another owner's key")]
    [InlineData("another owner's key with this one's kid")]
    [InlineData("without kid")]
    [InlineData("an unknown kid")]
    [InlineData("altered claims")]
    [InlineData("an altered signature")]
    [InlineData("without signature")]
    [InlineData("alg none")]
    [InlineData("alg HS256 with the public key")]
    [InlineData("alg ES384")]
    [InlineData("a critical extension")]
    [InlineData("a malformed claim")]
    [InlineData("from another network")]
    [InlineData("from another page")]
    [InlineData("too long")]
    public async Task Any_other_token_is_answered_as_for_an_unknown_video(string kind)
    {
        var query = await QueryAsync(kind);
        var unknown = Guid.NewGuid();
        foreach (var route in _routes)
        {
            Assert.Equal(
                await AnswerAsync($"/stream/{unknown}/{route}{query}", unknown),
                await AnswerAsync($"{Path}/{route}{query}", _video.Id)
            );
        }

        async Task<string> AnswerAsync(string path, Guid id)
        {
            using var answer = await stack.Replica.RefusesAsync(HttpStatusCode.NotFound, "unknown-video", path);
            var headers = answer
                .Headers.Where(header => header.Key != "Date")
                .Select(header => $"{header.Key}: {string.Join(',', header.Value)}");
            return $"{string.Join('\n', headers)}\n{await answer.Content.ReadAsStringAsync(Ct)}".Replace(
                $"{id}",
                "ID",
                StringComparison.Ordinal
            );
        }
    }

    [Fact]
    public async Task A_token_is_led_from_the_manifest_to_every_address()
    {
        var token = _key.Token(SigningPair.Claims(_video.Id));
        HashSet<string> seen = [];
        await FollowAsync(new(stack.Replica.Address, $"{Path}/manifest?token={token}"));
        await FollowAsync(new(stack.Replica.Address, $"{Path}/storyboard.vtt?token={token}"));
        // The manifest and the storyboard's track; five playlists, two of them of I-frames; three segments of each track; the storyboard.
        Assert.Equal(2 + 5 + (3 * 3) + 1, seen.Count);

        async Task FollowAsync(Uri address)
        {
            if (!seen.Add(address.GetLeftPart(UriPartial.Path)))
            {
                return;
            }

            Assert.Equal($"?token={token}", address.Query);
            using var answer = await stack.Replica.Client.GetAsync(address, Ct);
            Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
            if (answer.Content.Headers.ContentType!.MediaType is "application/vnd.apple.mpegurl" or "text/vtt")
            {
                foreach (Match link in Link().Matches(await answer.Content.ReadAsStringAsync(Ct)))
                {
                    await FollowAsync(new(address, link.Groups["uri"].Value));
                }
            }
        }
    }

    [Theory]
    [InlineData(1080, true, true)]
    [InlineData(720, true, true)]
    [InlineData(719, false, true)]
    [InlineData(360, false, true)]
    [InlineData(144, false, false)]
    public async Task Max_height_limits_the_manifest_and_the_renditions(int height, bool has720, bool has360)
    {
        var claims = SigningPair.Claims(_video.Id);
        claims["max_height"] = height;
        var query = $"?token={_key.Token(claims)}";
        var manifest = await stack.Replica.Client.GetStringAsync($"{Path}/manifest{query}", Ct);
        foreach (var (name, isShown) in ((string, bool)[])[("720p", has720), ("360p", has360), ("audio", true)])
        {
            Assert.Equal(isShown, manifest.Contains($"manifest/{name}?", StringComparison.Ordinal));
            foreach (var route in (string[])[$"manifest/{name}", $"segment/v1-{name}-init.mp4", $"segment/v1-{name}-00000.m4s"])
            {
                Assert.Equal(
                    isShown ? HttpStatusCode.OK : HttpStatusCode.NotFound,
                    await stack.Replica.StatusAsync($"{Path}/{route}{query}")
                );
            }
        }
    }

    [Theory]
    [InlineData("203.0.113.7", "https://example.com/a", true)]
    [InlineData("2001:db8::1", "https://EXAMPLE.com", true)]
    [InlineData("198.51.100.9", "https://a.b.example.org/x?y", true)]
    [InlineData("203.0.114.7", "https://example.com/a", false)]
    [InlineData("2001:db9::1", "https://example.com/a", false)]
    [InlineData("198.51.100.8", "https://example.com/a", false)]
    [InlineData("203.0.113.7", "https://www.example.com/", false)]
    [InlineData("203.0.113.7", "https://example.org/", false)]
    [InlineData("203.0.113.7", "https://badexample.org/", false)]
    [InlineData("203.0.113.7", "example.com", false)]
    [InlineData("203.0.113.7", null, false)]
    public async Task A_token_can_be_bound_to_networks_and_pages(string client, string? referrer, bool isAllowed)
    {
        var claims = SigningPair.Claims(_video.Id);
        claims["cidr"] = (string[])["203.0.113.0/24", "198.51.100.9", "2001:db8::/32"];
        claims["referrer"] = (string[])["example.com", "*.example.org"];
        var path = $"{Path}/manifest?token={_key.Token(claims)}";
        (string, string)[] headers = [("X-Forwarded-For", client), .. referrer is null ? [] : ((string, string)[])[("Referer", referrer)]];
        using var answer = await stack.Replica.GetAsync(path, headers);
        Assert.Equal(isAllowed ? HttpStatusCode.OK : HttpStatusCode.NotFound, answer.StatusCode);
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_new_key_works_at_once_and_a_revoked_one_ends_within_a_minute()
    {
        Assert.Equal(HttpStatusCode.OK, await StatusAsync(_key));
        using var second = await stack.Library.AddKeyAsync(_owner);
        Assert.Equal(HttpStatusCode.OK, await StatusAsync(second));
        await stack.Library.RevokeAsync(_owner, _key);
        await Poll.UntilAsync(
            () => StatusAsync(_key),
            status => status == HttpStatusCode.NotFound,
            TimeSpan.FromSeconds(10),
            "The key ends"
        );
        Assert.Equal(HttpStatusCode.OK, await StatusAsync(second));

        Task<HttpStatusCode> StatusAsync(SigningPair key) =>
            stack.Replica.StatusAsync($"{Path}/manifest?token={key.Token(SigningPair.Claims(_video.Id))}");
    }

    [Fact]
    public async Task Requests_with_and_without_a_token_do_not_affect_each_other_in_any_order()
    {
        var (good, bad) = (_key.Token(SigningPair.Claims(_video.Id)), _key.Token(SigningPair.Claims(_video.Id, exp: -1)));
        Random random = new(1);
        await Parallel.ForEachAsync(
            Enumerable
                .Range(0, 500)
                .Select(_ => (Route: random.GetItems(_routes, 1)[0], Token: random.GetItems((string[])["", good, bad], 1)[0])),
            Ct,
            async (request, _) =>
                Assert.Equal(
                    request.Token == good ? HttpStatusCode.OK : HttpStatusCode.NotFound,
                    await stack.Replica.StatusAsync($"{Path}/{request.Route}?token={request.Token}")
                )
        );
    }

    [Fact]
    public async Task A_video_can_become_private_and_public_again()
    {
        var query = $"?token={_key.Token(SigningPair.Claims(_video.Id))}";
        foreach (var visibility in (string[])["public", "private", "unlisted", "internal", "private"])
        {
            await stack.Library.ShowAsync(_video.Id, _owner, visibility);
            foreach (var route in _routes)
            {
                await Poll.UntilAsync(
                    () => stack.Replica.StatusAsync($"{Path}/{route}"),
                    status => status == (visibility is "private" or "internal" ? HttpStatusCode.NotFound : HttpStatusCode.OK),
                    TimeSpan.FromSeconds(5),
                    $"{route} is {visibility}"
                );
                Assert.Equal(HttpStatusCode.OK, await stack.Replica.StatusAsync($"{Path}/{route}{query}"));
            }

            var manifest = await stack.Replica.Client.GetStringAsync($"{Path}/manifest{query}", Ct);
            Assert.Equal(visibility is "private" or "internal", manifest.Contains("token=", StringComparison.Ordinal));
        }
    }

    [Fact]
    public async Task Before_it_is_ready_only_a_token_tells_that_the_video_exists()
    {
        var id = await stack.Library.AddAsync(VideoState.Processing);
        await stack.Library.ShowAsync(id, _owner, "private");
        using var unknown = await stack.Replica.RefusesAsync(HttpStatusCode.NotFound, "unknown-video", $"/stream/{id}/manifest");
        var token = _key.Token(SigningPair.Claims(id));
        using var early = await stack.Replica.RefusesAsync(HttpStatusCode.Conflict, "not-ready", $"/stream/{id}/manifest?token={token}");
    }

    [Fact]
    public async Task While_the_database_is_away_a_cached_video_plays_on_and_tokens_of_unknown_keys_answer_503()
    {
        var (other, key) = await stack.Library.AddOwnerAsync();
        var video = await stack.Library.ReadyAsync(1000);
        await stack.Library.ShowAsync(video.Id, other, "private");
        var segment = $"{Path}/segment/v1-720p-00000.m4s?token={_key.Token(SigningPair.Claims(_video.Id))}";
        var manifest = $"/stream/{video.Id}/manifest";
        using SigningPair newKey = new() { Id = Guid.NewGuid() };
        var signedByNewKey = $"{Path}/manifest?token={newKey.Token(SigningPair.Claims(_video.Id))}";
        Assert.Equal(HttpStatusCode.OK, await stack.Replica.StatusAsync(segment));
        Assert.Equal(HttpStatusCode.NotFound, await stack.Replica.StatusAsync(manifest));
        await Poll.UntilAsync(
            async () => // repeated, because an event that is still on its way drops a video from the cache
            {
                await stack.Replica.StatusAsync(segment);
                await stack.Replica.StatusAsync(manifest);
                stack.Database.Cut();
                try
                {
                    return (
                        Cached: await stack.Replica.StatusAsync(segment),
                        WithoutToken: await stack.Replica.StatusAsync(manifest),
                        WithToken: await stack.Replica.StatusAsync($"{manifest}?token={key.Token(SigningPair.Claims(video.Id))}"),
                        WithNewKey: await stack.Replica.StatusAsync(signedByNewKey)
                    );
                }
                finally
                {
                    stack.Database.Mend();
                }
            },
            seen =>
                seen == (HttpStatusCode.OK, HttpStatusCode.NotFound, HttpStatusCode.ServiceUnavailable, HttpStatusCode.ServiceUnavailable),
            Timely.Within(10),
            "the answers without the database"
        );
        key.Dispose();
    }

    private async Task<string> QueryAsync(string kind)
    {
        var claims = SigningPair.Claims(_video.Id);
        var valid = _key.Token(claims);
        var parts = valid.Split('.');
        object header = new { alg = "ES256", kid = _key.Id };
        switch (kind)
        {
            case "none":
                return "";
            case "an empty one":
                return "?token=";
            case "no JWT":
                return "?token=a.b.c";
            case "twice":
                return $"?token={valid}&token={valid}";
            case "expired":
                claims = SigningPair.Claims(_video.Id, exp: -1);
                break;
            case "without exp":
                claims.Remove("exp");
                break;
            case "longer than 7 days":
                claims = SigningPair.Claims(_video.Id, exp: TimeSpan.FromDays(7.01).TotalSeconds);
                break;
            case "not valid yet":
                claims["nbf"] = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds() + 300;
                break;
            case "without sub":
                claims.Remove("sub");
                break;
            case "another video's":
                claims = SigningPair.Claims(Guid.NewGuid());
                break;
            case "another owner's key":
            case "another owner's key with this one's kid":
                var (_, other) = await stack.Library.AddOwnerAsync();
                using (other)
                {
                    return $"?token={other.Token(new { alg = "ES256", kid = kind.Contains("kid") ? _key.Id : other.Id }, claims)}";
                }

            case "without kid":
                header = new { alg = "ES256" };
                break;
            case "an unknown kid":
                header = new { alg = "ES256", kid = Guid.NewGuid() };
                break;
            case "altered claims":
                return $"?token={parts[0]}.{SigningPair.Encode(SigningPair.Claims(_video.Id, exp: 601))}.{parts[2]}";
            case "an altered signature":
                return $"?token={parts[0]}.{parts[1]}.{(parts[2][0] == 'A' ? 'B' : 'A')}{parts[2][1..]}";
            case "without signature":
                return $"?token={parts[0]}.{parts[1]}.";
            case "alg none":
                return $"?token={SigningPair.Encode(new { alg = "none", kid = _key.Id })}.{parts[1]}.";
            case "alg HS256 with the public key":
                var signed = $"{SigningPair.Encode(new { alg = "HS256", kid = _key.Id })}.{parts[1]}";
                var mac = HMACSHA256.HashData(Encoding.ASCII.GetBytes(_key.PublicPem), Encoding.ASCII.GetBytes(signed));
                return $"?token={signed}.{System.Buffers.Text.Base64Url.EncodeToString(mac)}";
            case "alg ES384":
                header = new { alg = "ES384", kid = _key.Id };
                break;
            case "a critical extension":
                header = new
                {
                    alg = "ES256",
                    kid = _key.Id,
                    crit = (string[])["b64"],
                    b64 = true,
                };
                break;
            case "a malformed claim":
                claims["max_height"] = "all";
                break;
            case "from another network":
                claims["cidr"] = "203.0.113.0/24";
                break;
            case "from another page":
                claims["referrer"] = "example.com";
                break;
            case "too long":
                claims["note"] = new string('a', 1000);
                break;
            default:
                throw new ArgumentOutOfRangeException(nameof(kind), kind, null);
        }

        return $"?token={_key.Token(header, claims)}";
    }

    /// <summary>An address in a playlist or in the storyboard's track.</summary>
    [GeneratedRegex("""^(?:#.*URI="(?<uri>[^"]+)"|(?<uri>[^#\s][^\s#]*[/.][^\s#]*)(?:#xywh.*)?)$""", RegexOptions.Multiline, 1000)]
    private static partial Regex Link();
}
