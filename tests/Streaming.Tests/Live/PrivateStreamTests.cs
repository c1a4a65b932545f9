using System.Net;
using Streaming.Tests.Platform;

namespace Streaming.Tests.Live;

/// <summary>Live streams whose metadata has <c>visibility=private</c>, and their recordings.</summary>
public sealed class PrivateStreamTests(LiveStack stack) : IClassFixture<LiveStack>
{
    [Fact]
    public async Task A_private_stream_and_its_recording_are_shown_for_a_token_alone()
    {
        var owner = Guid.CreateVersion7();
        await stack.Store.ExecuteAsync(
            "insert into users (id, email, password_hash, role) values ($1, 'a@example.com', '', 'user')",
            owner
        );
        using SigningPair key = new() { Id = Guid.CreateVersion7() };
        await stack.Store.ExecuteAsync(
            "insert into signing_keys (id, owner_id, name, public_key) values ($1, $2, 'test', $3)",
            key.Id,
            owner,
            key.PublicKey
        );
        var broadcast = await stack.BeginAsync(entitlement: "not enough");
        await stack.Store.ExecuteAsync(
            """update streams set metadata = '{"visibility":"private"}', owner_id = $2 where id = $1""",
            broadcast.Id,
            owner
        );
        await broadcast.ConnectWithAsync(new Encoded("480p", [1]), new Encoded("240p", [2]), new Encoded("audio", [3]));
        await broadcast.AddAsync([new Encoded("480p", [4]), new Encoded("240p", [5]), new Encoded("audio", [6])]);

        var claims = SigningPair.Claims(broadcast.Id);
        var token = key.Token(claims);
        claims["max_height"] = 240;
        var small = key.Token(claims);
        foreach (
            var (route, isSmall) in ((string, bool)[])
                [
                    ("manifest", true),
                    ("manifest.m3u8", true),
                    ("manifest/480p.m3u8", false),
                    ("manifest/480p", false),
                    ("manifest/240p", true),
                    ("segment/v1-480p-init.mp4", false),
                    ("segment/v1-480p-00000.m4s", false),
                    ("segment/v1-240p-00000.m4s", true),
                    ("segment/v1-audio-00000.m4s", true),
                ]
        )
        {
            foreach (var query in (string[])["", "?entitlement=not%20enough", $"?token={key.Token(SigningPair.Claims("another-stream"))}"])
            {
                using var refused = await stack.Replica.RefusesAsync(
                    HttpStatusCode.NotFound,
                    "unknown-video",
                    $"{broadcast.Path}/{route}{query}"
                );
            }

            using var shown = await stack.Replica.GetAsync($"{broadcast.Path}/{route}?token={token}");
            Assert.Equal((HttpStatusCode.OK, "no-store, private"), (shown.StatusCode, shown.Headers.CacheControl!.ToString()));
            Assert.Equal(
                isSmall ? HttpStatusCode.OK : HttpStatusCode.NotFound,
                await stack.Replica.StatusAsync($"{broadcast.Path}/{route}?token={small}")
            );
        }

        var manifest = await stack.Replica.Client.GetStringAsync($"{broadcast.Path}/manifest?token={small}", Ct);
        Assert.Contains($"\nmanifest/240p?token={small}\n", manifest, StringComparison.Ordinal);
        Assert.DoesNotContain("480p", manifest, StringComparison.Ordinal);
        var playlist = await stack.Replica.Client.GetStringAsync($"{broadcast.Path}/manifest/480p?token={token}", Ct);
        Assert.Contains($"\n../segment/v1-480p-00000.m4s?token={token}\n", playlist, StringComparison.Ordinal);

        await broadcast.EndAsync();
        await broadcast.RecordAsync("READY");
        using HttpClient client = new(new SocketsHttpHandler { AllowAutoRedirect = false, UseProxy = false });
        using var moved = await client.GetAsync(new Uri(stack.Replica.Address, $"{broadcast.Path}/manifest?token={token}"), Ct);
        Assert.Equal($"/stream/{broadcast.VideoId}/manifest?token={token}", moved.Headers.Location!.OriginalString);
    }

    /// <summary>The live segments have the same content. Players load them without reading a playlist again.</summary>
    [Fact]
    public Task Live_segments_end_when_the_recording_becomes_private_or_is_deleted() =>
        Task.WhenAll(EndsAsync("privacy = 'private'"), EndsAsync("privacy = 'internal'"), EndsAsync("state = 'DELETED'"));

    private async Task EndsAsync(string change)
    {
        var broadcast = await stack.BeginAsync();
        await broadcast.ConnectWithAsync(new Encoded("480p", [1]));
        await broadcast.AddAsync([new Encoded("480p", [2])]);
        await broadcast.EndAsync();
        await broadcast.RecordAsync("READY");
        string[] routes = ["segment/v1-480p-00000.m4s", "segment/v1-480p-init.mp4", "manifest/480p", "manifest"];
        Assert.All(await Task.WhenAll(routes[..3].Select(StatusAsync)), status => Assert.Equal(HttpStatusCode.OK, status));
        await stack.Store.ExecuteAsync($"update videos set {change} where id = $1", broadcast.VideoId);
        stack.Replica.Time.Skipped += TimeSpan.FromSeconds(5);
        foreach (var route in routes)
        {
            await Poll.UntilAsync(
                () => StatusAsync(route),
                status => status == HttpStatusCode.NotFound,
                Timely.Within(6),
                $"{route} ends after {change}"
            );
        }

        Task<HttpStatusCode> StatusAsync(string route) => stack.Replica.StatusAsync($"{broadcast.Path}/{route}");
    }
}
