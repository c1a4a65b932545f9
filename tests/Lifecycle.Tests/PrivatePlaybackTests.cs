using System.Buffers.Text;
using System.Net;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Lifecycle.Contracts.Jobs;
using Lifecycle.Contracts.Messaging;
using Lifecycle.Store.Chunks;
using Lifecycle.Store.Edge;
using Lifecycle.Store.Playback;
using Lifecycle.Store.Tasks;
using Lifecycle.Store.Videos;
using Microsoft.Extensions.Options;
using VideoPlatform.Accounts;
using VideoPlatform.Data;
using VideoPlatform.Management.Videos;

namespace Lifecycle.Tests;

/// <summary>Playback tokens and signing keys over HTTP, and what becoming private does to a video's copies.</summary>
public sealed class PrivatePlaybackTests(SharedStore shared) : IClassFixture<SharedStore>, IAsyncLifetime
{
    private readonly TestStore _store = shared.Store;
    private ApiHost _host = null!;
    private SessionClient _owner = null!;

    public async ValueTask InitializeAsync()
    {
        _host = await shared.HostAsync();
        _owner = await _host.AccountAsync(Ct);
    }

    public ValueTask DisposeAsync()
    {
        _owner.Dispose();
        return default;
    }

    [Fact]
    public async Task A_token_has_the_limits_that_were_asked_for_and_stands_in_every_address()
    {
        var video = await _store.UploadedAsync(_owner.UserId);
        var body = await IssueAsync(
            video,
            new
            {
                expires_in = 60,
                max_height = 720,
                addresses = (string[])["203.0.113.0/24", "2001:db8::1"],
                referrers = (string[])["example.com", "*.example.org"],
                download = true,
            }
        );
        var token = body.GetProperty("token").GetString()!;
        var claims = ClaimsOf(token);
        Assert.Equal($"{video}", claims.GetProperty("sub").GetString());
        Assert.Equal(720, claims.GetProperty("max_height").GetInt32());
        Assert.True(claims.GetProperty("download").GetBoolean());
        Assert.Equal("""["203.0.113.0/24","2001:db8::1"]""", claims.GetProperty("cidr").GetRawText());
        Assert.Equal("""["example.com","*.example.org"]""", claims.GetProperty("referrer").GetRawText());
        var expires = body.GetProperty("expires_at").GetDateTimeOffset();
        Assert.Equal(expires.ToUnixTimeSeconds(), claims.GetProperty("exp").GetInt64());
        Assert.InRange(expires - TimeProvider.System.GetUtcNow(), TimeSpan.FromSeconds(30), TimeSpan.FromSeconds(60));
        var origin = _host.Http.BaseAddress!.GetLeftPart(UriPartial.Authority);
        Assert.Equal(
            [
                $"{origin}/stream/{video}/manifest?token={token}",
                $"{origin}/watch/{video}?token={token}",
                $"{origin}/embed/{video}?token={token}",
            ],
            body.GetProperty("playback").EnumerateObject().Select(address => address.Value.GetString())
        );

        var plain = ClaimsOf((await IssueAsync(video, new { })).GetProperty("token").GetString()!);
        Assert.Equal(["sub", "exp", "iat"], plain.EnumerateObject().Select(claim => claim.Name));
        using var noBody = await _owner.Http.PostAsync($"/api/v1/videos/{video}/playback-tokens", content: null, Ct);
        Assert.Equal(HttpStatusCode.Created, noBody.StatusCode);
    }

    [Theory]
    [InlineData("""{"expires_in":59}""")]
    [InlineData("""{"expires_in":604801}""")]
    [InlineData("""{"max_height":0}""")]
    [InlineData("""{"addresses":["example.com"]}""")]
    [InlineData("""{"addresses":[null]}""")]
    [InlineData("""{"referrers":["https://example.com/"]}""")]
    [InlineData("""{"referrers":["*"]}""")]
    [InlineData("""{"referrers":["LONG.example.com","LONG.example.org","LONG.example.net"]}""")]
    public async Task A_limit_out_of_bounds_is_400(string body)
    {
        var video = await _store.UploadedAsync(_owner.UserId);
        var name = string.Join('.', Enumerable.Repeat(new string('a', 60), 4))[..220];
        using StringContent content = new(body.Replace("LONG", name, StringComparison.Ordinal), Encoding.UTF8, "application/json");
        using var answer = await _owner.Http.PostAsync($"/api/v1/videos/{video}/playback-tokens", content, Ct);
        await answer.ProblemAsync(400, "invalid-field");
    }

    [Fact]
    public async Task Only_the_owner_gets_tokens_and_sees_and_revokes_keys()
    {
        var video = await _store.UploadedAsync(_owner.UserId);
        using var stranger = await _host.AccountAsync(Ct);
        using var refused = await stranger.Http.PostAsJsonAsync($"/api/v1/videos/{video}/playback-tokens", new { }, Ct);
        await refused.ProblemAsync(404, "unknown-video");
        var key = (await CreateKeyAsync(new { name = "shop" })).GetProperty("id").GetString();
        Assert.Equal("""{"signing_keys":[]}""", await stranger.Http.GetStringAsync("/api/v1/signing-keys", Ct));
        using var notHis = await stranger.Http.DeleteAsync($"/api/v1/signing-keys/{key}", Ct);
        await notHis.ProblemAsync(404, "unknown-signing-key");
        using var revoked = await _owner.Http.DeleteAsync($"/api/v1/signing-keys/{key}", Ct);
        Assert.Equal(HttpStatusCode.NoContent, revoked.StatusCode);
        using var again = await _owner.Http.DeleteAsync($"/api/v1/signing-keys/{key}", Ct);
        await again.ProblemAsync(404, "unknown-signing-key");
    }

    [Fact]
    public async Task The_platform_makes_a_pair_and_shows_the_private_key_once()
    {
        var made = await CreateKeyAsync(new { name = "shop" });
        using var pair = ECDsa.Create();
        pair.ImportFromPem(made.GetProperty("private_key").GetString());
        Assert.Equal(pair.ExportSubjectPublicKeyInfoPem(), made.GetProperty("public_key").GetString());
        Assert.Equal(("shop", "ES256"), (made.GetProperty("name").GetString(), made.GetProperty("algorithm").GetString()));
        var listed = Assert.Single(
            JsonElement.Parse(await _owner.Http.GetStringAsync("/api/v1/signing-keys", Ct)).GetProperty("signing_keys").EnumerateArray()
        );
        Assert.Equal(made.GetProperty("id").GetString(), listed.GetProperty("id").GetString());
        Assert.False(listed.TryGetProperty("private_key", out _));
    }

    [Fact]
    public async Task Only_a_public_key_on_P_256_can_be_registered()
    {
        using SigningPair pair = new();
        using var other = ECDsa.Create(ECCurve.NamedCurves.nistP384);
        using var rsa = RSA.Create(2048);
        foreach (
            var pem in (string[])
                [
                    "",
                    "a key",
                    pair.PrivatePem,
                    other.ExportSubjectPublicKeyInfoPem(),
                    rsa.ExportSubjectPublicKeyInfoPem(),
                    "-----BEGIN PUBLIC KEY-----\nAAAA\n-----END PUBLIC KEY-----",
                ]
        )
        {
            using var refused = await _owner.Http.PostAsJsonAsync("/api/v1/signing-keys", new { name = "shop", public_key = pem }, Ct);
            var problem = await refused.ProblemAsync(400, "invalid-field");
            Assert.DoesNotContain("PRIVATE", problem.GetRawText(), StringComparison.Ordinal);
        }

        var made = await CreateKeyAsync(new { name = "shop", public_key = pair.PublicPem });
        Assert.Equal(pair.PublicPem, made.GetProperty("public_key").GetString());
        Assert.False(made.TryGetProperty("private_key", out _));
    }

    [Fact]
    public async Task An_account_has_a_bounded_number_of_keys()
    {
        for (var i = 0; i < SigningKeyStore.MaxPerUser; i++)
        {
            await CreateKeyAsync(new { name = $"{i}" });
        }

        using var refused = await _owner.Http.PostAsJsonAsync("/api/v1/signing-keys", new { name = "one more" }, Ct);
        await refused.ProblemAsync(409, "too-many-signing-keys");
        Assert.NotNull((await IssueAsync(await _store.UploadedAsync(_owner.UserId), new { })).GetProperty("token").GetString());
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task An_output_is_downloaded_with_a_token_that_allows_it_until_its_key_is_revoked()
    {
        var (video, job) = await OutputAsync(height: 720);
        var path = $"/api/v1/jobs/{job}/output";
        using SigningPair pair = new();
        pair.Id = (await CreateKeyAsync(new { name = "shop", public_key = pair.PublicPem })).GetProperty("id").GetGuid();
        var claims = SigningPair.Claims(video);
        Assert.Equal(404, await StatusAsync(pair.Token(claims)));
        claims["download"] = true;
        Assert.Equal(200, await StatusAsync(pair.Token(claims)));
        claims["max_height"] = 480;
        Assert.Equal(404, await StatusAsync(pair.Token(claims)));
        using var anonymous = await _host.Http.GetAsync(path, Ct);
        await anonymous.ProblemAsync(401, "unauthorized");
        using var account = await _owner.Http.GetAsync(path, Ct);
        Assert.Equal(HttpStatusCode.OK, account.StatusCode);

        var issued = (await IssueAsync(video, new { download = true })).GetProperty("token").GetString()!;
        Assert.Equal(200, await StatusAsync(issued));
        var keyId = JsonElement.Parse(Base64Url.DecodeFromChars(issued.Split('.')[0])).GetProperty("kid").GetString();
        using var revoked = await _owner.Http.DeleteAsync($"/api/v1/signing-keys/{keyId}", Ct);
        Assert.Equal(HttpStatusCode.NoContent, revoked.StatusCode);
        await Poll.UntilAsync(() => StatusAsync(issued), status => status == 404, TimeSpan.FromSeconds(10), "the key's end");
        Assert.Equal(200, await StatusAsync((await IssueAsync(video, new { download = true })).GetProperty("token").GetString()!));

        async Task<int> StatusAsync(string token)
        {
            using var answer = await _host.Http.GetAsync($"{path}?token={token}", Ct);
            return (int)answer.StatusCode;
        }
    }

    [Fact]
    public async Task A_private_video_describes_itself_only_to_a_token_and_its_addresses_contain_it()
    {
        var video = await _store.UploadedAsync(_owner.UserId);
        var path = $"/api/v1/public/videos/{video}";
        await ShowAsync(video, "private");
        var token = (await IssueAsync(video, new { })).GetProperty("token").GetString()!;
        foreach (var query in (string[])["", "?token=", $"?token={token}a", $"?token={token}&token={token}"])
        {
            using var refused = await _host.Http.GetAsync(path + query, Ct);
            await refused.ProblemAsync(404, "unknown-video");
        }

        using var shown = await _host.Http.GetAsync($"{path}?token={token}", Ct);
        var addresses = (await shown.JsonAsync()).GetProperty("playback");
        Assert.All(addresses.EnumerateObject(), address =>
            Assert.EndsWith(
                $"{video}{(address.Name == "hls" ? "/manifest" : "")}?token={token}",
                address.Value.GetString(),
                StringComparison.Ordinal
            )
        );
    }

    [Fact]
    public async Task The_status_of_a_private_video_is_for_its_owner_and_for_the_bearers_of_its_tokens()
    {
        var (uploadToken, otherUpload) = (await UploadTokenAsync(), await UploadTokenAsync());
        using MultipartFormDataContent form = new() { { new ByteArrayContent([0, 1]), "file", "a.mp4" } };
        using var sent = await _host.Http.PostAsync($"/upload?token={uploadToken}", form, Ct);
        var video = (await sent.JsonAsync()).GetProperty("videoId").GetGuid();
        var token = (await IssueAsync(video, new { })).GetProperty("token").GetString();
        var otherVideo = (await IssueAsync(await _store.UploadedAsync(_owner.UserId), new { })).GetProperty("token").GetString();
        using var stranger = await _host.AccountAsync(Ct);
        foreach (var route in (string[])["status", "status/stream"])
        {
            var unknown = await AskAsync(_host.Http, Guid.NewGuid(), route);
            Assert.Equal(404, unknown.Status);
            foreach (var wrong in (string[])["", "vpu_", $"{token}a", otherVideo!, otherUpload])
            {
                var query = wrong.Length > 0 ? $"?token={wrong}" : "";
                Assert.Equal(unknown, await AskAsync(_host.Http, video, route + query));
                Assert.Equal(unknown, await AskAsync(stranger.Http, video, route + query));
            }

            Assert.Equal(200, (await AskAsync(_owner.Http, video, route)).Status);
            Assert.Equal(200, (await AskAsync(_host.Http, video, $"{route}?token={token}")).Status);
            Assert.Equal(200, (await AskAsync(_host.Http, video, $"{route}?token={uploadToken}")).Status);
        }

        await ShowAsync(video, "unlisted");
        Assert.Equal(200, (await AskAsync(_host.Http, video, "status")).Status);

        async Task<string> UploadTokenAsync()
        {
            using var issued = await _owner.Http.PostAsJsonAsync("/api/v1/upload-tokens", new { visibility = "private" }, Ct);
            return (await issued.JsonAsync()).GetProperty("token").GetString()!;
        }

        static async Task<(int Status, string Refusal)> AskAsync(HttpClient client, Guid id, string route)
        {
            using HttpRequestMessage request = new(HttpMethod.Get, $"/video/{id}/{route}");
            request.Headers.Accept.Add(new("text/event-stream"));
            using var answer = await client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, Ct);
            var refusal = answer.IsSuccessStatusCode ? "" : await answer.Content.ReadAsStringAsync(Ct);
            return ((int)answer.StatusCode, refusal.Replace($"{id}", "ID", StringComparison.Ordinal));
        }
    }

    [Fact]
    public async Task The_tokens_of_a_live_stream_open_all_of_its_recording()
    {
        var (video, job) = await OutputAsync(height: 720);
        await _store.ExecuteAsync(
            """
            insert into streams (id, owner_id, title, start_time, ingest_endpoints, request_sha256, status, workflow_state, video_id)
            values ($1, $2, 'A show', now(), '[]', '\x00', 'COMPLETE', 'WorkflowSucceeded', $3)
            """,
            $"show-{video}",
            _owner.UserId,
            video
        );
        await ShowAsync(video, "private");
        using SigningPair pair = new();
        pair.Id = (await CreateKeyAsync(new { name = "shop", public_key = pair.PublicPem })).GetProperty("id").GetGuid();
        foreach (var isOwn in (bool[])[true, false])
        {
            var (stream, status) = isOwn ? ($"show-{video}", HttpStatusCode.OK) : ("another-show", HttpStatusCode.NotFound);
            var claims = SigningPair.Claims(stream);
            claims["download"] = true;
            foreach (var path in (string[])[$"/api/v1/public/videos/{video}", $"/api/v1/jobs/{job}/output", $"/video/{video}/status"])
            {
                using var answer = await _host.Http.GetAsync($"{path}?token={pair.Token(claims)}", Ct);
                Assert.Equal((path, status), (path, answer.StatusCode));
            }
        }
    }

    [Fact]
    public async Task The_addresses_in_the_owner_s_list_can_be_used_and_a_single_video_keeps_its_ETag()
    {
        var (secret, open) = (await _store.UploadedAsync(_owner.UserId), await _store.UploadedAsync(_owner.UserId));
        await ShowAsync(secret, "private");
        using var answer = await _owner.Http.GetAsync("/api/v1/videos", Ct);
        Assert.True(answer.Headers.CacheControl!.NoStore);
        var listed = (await answer.JsonAsync()).GetProperty("videos").EnumerateArray();
        var videos = listed.ToDictionary(video => video.GetProperty("id").GetGuid());
        Assert.DoesNotContain("token=", videos[open].GetRawText(), StringComparison.Ordinal);
        var token = HlsOf(videos[secret]).Split("?token=")[1];
        var claims = ClaimsOf(token);
        Assert.Equal($"{secret}", claims.GetProperty("sub").GetString());
        Assert.InRange(claims.GetProperty("exp").GetInt64() - TimeProvider.System.GetUtcNow().ToUnixTimeSeconds(), 1, 4 * 3600);
        using var shown = await _host.Http.GetAsync($"/api/v1/public/videos/{secret}?token={token}", Ct);
        Assert.Equal(HttpStatusCode.OK, shown.StatusCode);

        using var first = await _owner.Http.GetAsync($"/api/v1/videos/{secret}", Ct);
        using var second = await _owner.Http.GetAsync($"/api/v1/videos/{secret}", Ct);
        Assert.Equal(first.Headers.ETag, second.Headers.ETag);
        Assert.EndsWith("/manifest", HlsOf(await first.JsonAsync()), StringComparison.Ordinal);

        static string HlsOf(JsonElement video) => video.GetProperty("playback").GetProperty("hls").GetString()!;
    }

    /// <summary>Streaming replicas read the video again when its event arrives, and workers purge a CDN.</summary>
    [Fact]
    public async Task A_change_of_visibility_is_published()
    {
        var video = await _store.UploadedAsync(_owner.UserId);
        await _store.ExecuteAsync("delete from sweeps where video_id = $1", video);
        await _store.ExecuteAsync("delete from outbox"); // the upload's own event, which has the same subject
        await using var events = await EventTap.OpenAsync(
            _store.ConnectionStrings["ConnectionStrings:messaging"]!,
            Topology.VideoEvents,
            Topology.AllVideoEvents
        );
        await ShowAsync(video, "private");
        await Poll.UntilAsync(
            () => events.All.Any(heard => heard.Body.GetProperty("subject").GetString() == $"{video}"),
            TimeSpan.FromSeconds(10),
            "the event"
        );
        Assert.Equal(3, await _store.ScalarAsync<long>("select count(*) from sweeps where video_id = $1", video));
    }

    [Fact]
    public async Task Another_secret_gives_the_account_another_key()
    {
        var video = await _store.UploadedAsync(_owner.UserId);
        var before = HeaderOf((await IssueAsync(video, new { })).GetProperty("token").GetString()!);
        Assert.Equal(before, HeaderOf((await IssueAsync(video, new { })).GetProperty("token").GetString()!));
        var next = new string('s', 32);
        Assert.Equal(before, await SignAsync($"{next}|{ApiHost.Secret}")); // while the secret is replaced, the old tokens stay valid
        Assert.NotEqual(before, await SignAsync(next));
        Assert.Equal(1, await _store.ScalarAsync<long>("select count(*) from signing_keys where owner_id = $1", _owner.UserId));

        async Task<string> SignAsync(string secret)
        {
            PlaybackSigner signer = new(
                _store.Get<SigningKeyStore>(),
                Options.Create(new AccountOptions { Secret = secret }),
                TimeProvider.System
            );
            return HeaderOf(await signer.SignAsync(_owner.UserId, new($"{video}", 0), Ct));
        }
    }

    /// <summary>Every character counts: there is one way to write a token, and playlists repeat it unchanged.</summary>
    [Fact]
    public void No_altered_token_is_valid()
    {
        using SigningPair pair = new() { Id = Guid.NewGuid() };
        var token = pair.Token(SigningPair.Claims(Guid.NewGuid()));
        Assert.NotNull(Read(token));
        foreach (var at in Enumerable.Range(0, token.Length))
        {
            foreach (var other in (string[])["", "A", "B", "_", "=", ".", " ", "\n", "\"", "%", token[at] + "A"])
            {
                var altered = token[..at] + other + token[(at + 1)..];
                Assert.True(altered == token || Read(altered) is null, altered);
            }
        }

        Assert.All((string[])[token + "=", token + "\n", " " + token, token + ".a"], altered => Assert.Null(Read(altered)));

        PlaybackClaims? Read(string text) => PlaybackToken.KeyOf(text) == pair.Id ? PlaybackToken.Verify(text, pair.PublicKey) : null;
    }

    [Fact]
    public async Task A_private_video_loses_its_edge_copy_and_gets_none()
    {
        await shared.EmptyAsync();
        var copies = _store.Get<EdgeCopies>();
        var video = await _store.ReadyAsync();
        await _store.ExecuteAsync("update videos set owner_id = $2 where id = $1", video, _owner.UserId);
        await copies.SetAsync(video, isWanted: true, Ct);
        var copy = await _store.ClaimAsync();
        await _store.Get<TaskOutcomes>().CompleteJobAsync(copy, Ct);

        await ShowAsync(video, "private");
        await copies.ReconcileAsync(popularViews: 0, 50, Ct);
        Assert.Equal([copy.JobId], await copies.ListUnwantedAsync(50, Ct));
        Assert.Equal("None", $"{(await _store.Get<VideoStore>().FindAsync(video, Ct))!.Edge}");
        using var refused = await _owner.Http.PutAsync($"/api/v1/videos/{video}/edge", content: null, Ct);
        await refused.ProblemAsync(409, "private-video");

        await ShowAsync(video, "unlisted");
        await copies.ReconcileAsync(popularViews: null, 50, Ct);
        Assert.Equal("Placing", $"{(await _store.Get<VideoStore>().FindAsync(video, Ct))!.Edge}");
    }

    [Fact]
    public async Task A_private_video_is_taken_back_from_the_chunk_store_and_stays_here()
    {
        await shared.EmptyAsync();
        var uploads = _store.Get<ChunkUploads>();
        using MultipartFormDataContent form = [];
        form.Add(new StringContent("My Video"), "title");
        form.Add(new ByteArrayContent("film"u8.ToArray()), "video", "film.mp4");
        using var answer = await _owner.Http.PostAsync("/upload", form, Ct);
        var video = (await answer.JsonAsync()).GetProperty("video_id").GetGuid();
        await uploads.WithdrawPrivateAsync(50, Ct);
        Assert.Empty(await uploads.ListRemovableAsync(50, Ct));
        Assert.True(await uploads.IsKeptAsync(video, Ct));

        await ShowAsync(video, "private");
        await uploads.WithdrawPrivateAsync(50, Ct);
        Assert.Equal([video], await uploads.ListRemovableAsync(50, Ct));
        Assert.Equal(
            JobLifecycle.Table.NameOf(JobState.Cancelled),
            await _store.ScalarAsync<string>("select state from jobs where video_id = $1 and kind = 'distribute'", video)
        );
        // Public again, it is still removed there; the chunk store reports that, and it must not delete the video here.
        await ShowAsync(video, "public");
        Assert.Equal([video], await uploads.ListRemovableAsync(50, Ct));
        Assert.False(await uploads.IsKeptAsync(video, Ct));
    }

    private async Task ShowAsync(Guid video, string visibility)
    {
        using var answer = await _owner.Http.PatchAsJsonAsync($"/api/v1/videos/{video}", new { visibility }, Ct);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
    }

    /// <summary>Adds a completed transcode of a video of the owner's, with a file of 1,000 bytes.</summary>
    private async Task<(Guid Video, Guid Job)> OutputAsync(int height)
    {
        await shared.EmptyAsync();
        var video = await _store.UploadedAsync(_owner.UserId);
        var task = await _store.ClaimAsync();
        var key = await _store.PutAsync(task, "output.mp4");
        var job = Guid.CreateVersion7();
        await _store.ExecuteAsync(
            """
            insert into jobs (id, video_id, kind, state, version, finished_at, output) values ($1, $2, 'transcode', 'completed', 0, now(),
                jsonb_build_object('files', jsonb_build_array(jsonb_build_object('name', 'output.mp4', 'key', $3::text, 'bytes', 1000,
                    'sha256', 'abc', 'contentType', 'video/mp4')), 'durationSeconds', 1, 'width', $4::int * 16 / 9, 'height', $4::int))
            """,
            job,
            video,
            key,
            height
        );
        return (video, job);
    }

    private async Task<JsonElement> IssueAsync(Guid video, object body)
    {
        using var answer = await _owner.Http.PostAsJsonAsync($"/api/v1/videos/{video}/playback-tokens", body, Ct);
        Assert.Equal(HttpStatusCode.Created, answer.StatusCode);
        return await answer.JsonAsync();
    }

    private async Task<JsonElement> CreateKeyAsync(object body)
    {
        using var answer = await _owner.Http.PostAsJsonAsync("/api/v1/signing-keys", body, Ct);
        Assert.Equal(HttpStatusCode.Created, answer.StatusCode);
        return await answer.JsonAsync();
    }

    private static string HeaderOf(string token) => token.Split('.')[0];

    private static JsonElement ClaimsOf(string token) => JsonElement.Parse(Base64Url.DecodeFromChars(token.Split('.')[1]));
}
