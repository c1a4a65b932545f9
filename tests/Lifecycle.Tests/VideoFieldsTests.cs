using System.Net;
using System.Net.Http.Headers;
using System.Text.Json;
using System.Text.Json.Nodes;
using Lifecycle.Contracts.Webhooks;
using Lifecycle.Store.Tasks;
using VideoPlatform.Management.Webhooks;

namespace Lifecycle.Tests;

/// <summary>What owners say about their videos, and what the API adds to it.</summary>
public sealed class VideoFieldsTests(SharedStore shared) : IClassFixture<SharedStore>, IAsyncLifetime
{
    private readonly TestStore _store = shared.Store;
    private ApiHost _host = null!;
    private HttpClient _owner = null!;
    private Guid _ownerId;

    public async ValueTask InitializeAsync()
    {
        await shared.EmptyAsync();
        _host = await shared.HostAsync();
        (_ownerId, var token) = await _host.RegisterAsync(Ct);
        _owner = _host.Client(token);
    }

    public ValueTask DisposeAsync()
    {
        _owner.Dispose();
        return default;
    }

    [Fact]
    public async Task A_new_video_is_called_like_its_file_and_plays_at_the_origin_that_was_asked()
    {
        var id = await _store.UploadedAsync(_ownerId, name: "Holiday 2024.final.mp4");
        var video = await GetAsync(id);
        Assert.Equal("Holiday 2024.final", video.GetProperty("title").GetString());
        Assert.Equal(
            ("", "unlisted", "{}", 0, 0),
            (
                video.GetProperty("description").GetString(),
                video.GetProperty("visibility").GetString(),
                video.GetProperty("metadata").GetRawText(),
                video.GetProperty("tags").GetArrayLength(),
                video.GetProperty("downloads").GetArrayLength()
            )
        );
        var origin = _owner.BaseAddress!.OriginalString.TrimEnd('/');
        Assert.Equal(
            [$"{origin}/stream/{id}/manifest", $"{origin}/watch/{id}", $"{origin}/embed/{id}"],
            video.GetProperty("playback").EnumerateObject().Select(address => address.Value.GetString())
        );
        Assert.All((string[])["language", "ready_at", "renditions", "poster", "storyboard"], name =>
            Assert.False(video.TryGetProperty(name, out _), name)
        );
    }

    [Fact]
    public async Task A_ready_video_has_its_renditions_pictures_and_finished_files()
    {
        var id = await _store.UploadedAsync(_ownerId);
        await _store.Get<TaskOutcomes>().CompletePlanAsync(await _store.ClaimAsync(), "{}", PlannedWork.Of(1, audio: false), Ct);
        await _store.Get<TaskOutcomes>().CompletePartAsync(await _store.ClaimAsync(), "{}", null, Ct);
        const string Catalogue = """
            {"version":1,"durationSeconds":1,"audio":[],"poster":{},
             "video":[{"name":"720p","width":1280,"height":720,"averageBandwidth":2500000,"segments":[]}]}
            """;
        await _store.Get<TaskOutcomes>().CompleteFinalAsync(await _store.ClaimAsync(), new(Catalogue, "{}", "{}"), Ct);
        foreach (var format in (string[])["mp4", "hls"])
        {
            using var asked = await SendAsync(HttpMethod.Post, $"/api/v1/videos/{id}/transcode", $$"""{"output_format":"{{format}}"}""");
            Assert.Equal(HttpStatusCode.Created, asked.StatusCode);
            await _store
                .Get<TaskOutcomes>()
                .CompleteOutputAsync(
                    await PlannedAsync(),
                    """
                    {"files":[{"name":"a","key":"k","bytes":12,"sha256":"","contentType":"video/mp4"}],
                     "durationSeconds":1,"width":640,"height":360}
                    """,
                    Ct
                );
        }

        var video = await GetAsync(id);
        Assert.Equal("""[{"name":"720p","width":1280,"height":720,"bitrate":2500000}]""", video.GetProperty("renditions").GetRawText());
        Assert.EndsWith($"/stream/{id}/poster", video.GetProperty("poster").GetString(), StringComparison.Ordinal);
        Assert.False(video.TryGetProperty("storyboard", out _));
        Assert.True(video.GetProperty("ready_at").GetDateTimeOffset() > video.GetProperty("created_at").GetDateTimeOffset());
        var file = Assert.Single(video.GetProperty("downloads").EnumerateArray());
        Assert.Equal(
            ("video/mp4", 12, 360),
            (file.GetProperty("content_type").GetString(), file.GetProperty("size").GetInt32(), file.GetProperty("height").GetInt32())
        );
        Assert.Matches("^http://.*/api/v1/jobs/[0-9a-f-]{36}/output$", file.GetProperty("url").GetString());

        // A version from before the summaries shows the same.
        await _store.ExecuteAsync("update video_versions set summary = null where video_id = $1", id);
        Assert.Equal(video.GetRawText(), (await GetAsync(id)).GetRawText());

        Assert.Empty(video.GetProperty("warnings").EnumerateArray());
        const string Warnings = """[{"code":"chapters_left_out","message":"Left out."}]""";
        await _store.ExecuteAsync("update video_versions set media = $2::jsonb where video_id = $1", id, $$"""{"warnings":{{Warnings}}}""");
        Assert.Equal(Warnings, (await GetAsync(id)).GetProperty("warnings").GetRawText());

        async Task<ClaimedTask> PlannedAsync()
        {
            await _store.Get<TaskOutcomes>().CompletePlanAsync(await _store.ClaimAsync(), "{}", PlannedWork.Of(1, audio: false), Ct);
            await _store.Get<TaskOutcomes>().CompletePartAsync(await _store.ClaimAsync(), "{}", null, Ct);
            return await _store.ClaimAsync();
        }
    }

    [Theory]
    [InlineData("application/json")]
    [InlineData("application/merge-patch+json")]
    public async Task A_patch_changes_what_it_names_and_null_resets_it(string type)
    {
        var id = await _store.UploadedAsync(_ownerId, name: "a.mp4");
        using var first = await PatchAsync(
            id,
            """
            {"title":"Holiday","description":"By the sea.\n**Bold** <b>","tags":[" Sea","sea","Sun "],"language":"pt-BR",
             "metadata":{"a":{"b":1,"c":[1,{"d":null}]},"e":"ä"},"visibility":"public"}
            """,
            type: type
        );
        var video = await first.JsonAsync();
        Assert.Equal(
            (
                "Holiday",
                "By the sea.\n**Bold** <b>",
                """["sea","sun"]""",
                "pt-BR",
                """{"a":{"b":1,"c":[1,{"d":null}]},"e":"ä"}""",
                "public"
            ),
            Fields(video)
        );
        using var second = await PatchAsync(id, """{"metadata":{"a":{"b":null,"f":2},"e":null,"g":{"h":null}}}""", type: type);
        Assert.Equal(
            ("Holiday", "By the sea.\n**Bold** <b>", """["sea","sun"]""", "pt-BR", """{"a":{"c":[1,{"d":null}],"f":2},"g":{}}""", "public"),
            Fields(await second.JsonAsync())
        );
        using var third = await PatchAsync(
            id,
            """{"title":null,"description":null,"tags":null,"language":null,"metadata":null}""",
            type: type
        );
        Assert.Equal(("a", "", "[]", null, "{}", "public"), Fields(await third.JsonAsync()));

        static (string?, string?, string, string?, string, string?) Fields(JsonElement video) =>
            (
                video.GetProperty("title").GetString(),
                video.GetProperty("description").GetString(),
                video.GetProperty("tags").GetRawText(),
                video.TryGetProperty("language", out var language) ? language.GetString() : null,
                video.GetProperty("metadata").GetRawText(),
                video.GetProperty("visibility").GetString()
            );
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Metadata_is_merged_as_the_RFC_says_and_a_repeated_patch_changes_nothing()
    {
        var id = await _store.UploadedAsync(_ownerId);
        var seed = Amount.IsFull ? RunOrder.NewRandom().Next() : 1;
        Random random = new(seed);
        JsonNode expected = new JsonObject();
        for (var i = 0; i < Amount.Of(usual: 50, full: 1000); i++)
        {
            JsonNode patch = NewObject(depth: 0);
            expected = Merge(expected, patch)!;
            string? tag = null;
            for (var time = 0; time < 2; time++)
            {
                using var answer = await PatchAsync(id, $$"""{"metadata":{{patch.ToJsonString()}}}""");
                Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
                var merged = JsonNode.Parse(await answer.Content.ReadAsStringAsync(Ct))!["metadata"];
                Assert.True(JsonNode.DeepEquals(expected, merged), $"{merged} is not {expected} after {patch} (seed {seed})");
                Assert.Equal(tag ??= answer.Headers.ETag!.Tag, answer.Headers.ETag!.Tag);
            }
        }

        JsonObject NewObject(int depth) =>
            new(Enumerable.Range(0, random.Next(4)).Select(name => KeyValuePair.Create($"{(char)('a' + name)}", NewValue(depth + 1))));

        JsonNode? NewValue(int depth) =>
            random.Next(depth < 4 ? 6 : 4) switch
            {
                0 => null,
                1 => random.Next(100),
                2 => "text",
                3 => new JsonArray(null, true, new JsonObject { ["a"] = null }),
                _ => NewObject(depth),
            };

        // RFC 7396, section 2.
        static JsonNode? Merge(JsonNode? target, JsonNode? patch)
        {
            if (patch is not JsonObject changes)
            {
                return patch?.DeepClone();
            }

            var merged = target?.DeepClone() as JsonObject ?? [];
            foreach (var (name, value) in changes)
            {
                merged.Remove(name);
                if (value is not null)
                {
                    merged[name] = Merge((target as JsonObject)?[name], value);
                }
            }

            return merged;
        }
    }

    public static TheoryData<string> Refused =>
        [
            """{"title":""}""",
            """{"title":"  "}""",
            """{"title":5}""",
            """{"title":"a\u0000"}""",
            """{"description":"\u0002"}""",
            """{"tags":"sea"}""",
            """{"tags":[""]}""",
            """{"tags":[null]}""",
            """{"language":"english!"}""",
            """{"language":""}""",
            """{"metadata":[]}""",
            """{"metadata":{"a":"\u0000"}}""",
            """{"metadata":{"a":1e99999}}""",
            """{"visibility":null}""",
            """{"visibility":"secret"}""",
            """{"owner_id":"me"}""",
            """{"title":"fine","status":"ready"}""",
            "[]",
            "null",
            $$"""{"title":"{{new string('a', 256)}}"}""",
            $$"""{"description":"{{new string('a', 10_001)}}"}""",
            $$"""{"tags":["{{new string('a', 51)}}"]}""",
            $$"""{"tags":[{{string.Join(',', Enumerable.Range(1, 31).Select(i => $"\"{i}\""))}}]}""",
            $$"""{"metadata":{"a":"{{new string('a', 16 * 1024)}}"} }""",
            $$"""{"metadata":{"a":[{{string.Join(',', Enumerable.Repeat("1e300", 60))}}]} }""",
        ];

    [Theory]
    [Trait("Category", "Thorough")]
    [MemberData(nameof(Refused))]
    public async Task What_does_not_fit_is_refused_and_changes_nothing(string patch)
    {
        var id = await _store.UploadedAsync(_ownerId);
        var before = (await GetAsync(id)).GetRawText();
        using var answer = await PatchAsync(id, patch);
        await answer.ProblemAsync(400, "invalid-field");
        Assert.Equal(before, (await GetAsync(id)).GetRawText());
    }

    [Fact]
    public async Task The_longest_of_everything_fits()
    {
        var id = await _store.UploadedAsync(_ownerId);
        using var answer = await PatchAsync(
            id,
            $$"""
            {"title":"{{new string('ä', 255)}}","description":"{{string.Concat(Enumerable.Repeat("ä b", 3333))}}",
             "tags":[{{string.Join(',', Enumerable.Range(10, 30).Select(i => $"\"{i}{new string('\'', 48)}\""))}}],
             "metadata":{"a":"{{new string('a', (16 * 1024) - 8)}}"} }
            """
        );
        Assert.True(answer.IsSuccessStatusCode, await answer.Content.ReadAsStringAsync(Ct));
        using var found = await _owner.GetAsync($"/api/v1/videos?tag=10{new string('\'', 48)}&q=ä", Ct);
        Assert.Equal(1, (await found.JsonAsync()).GetProperty("total").GetInt32());
    }

    [Fact]
    public async Task A_change_of_an_outdated_version_is_refused()
    {
        var id = await _store.UploadedAsync(_ownerId);
        using var seen = await _owner.GetAsync($"/api/v1/videos/{id}", Ct);
        var etag = seen.Headers.ETag!;
        Assert.False(etag.IsWeak);
        using var first = await PatchAsync(id, """{"title":"first"}""", etag.Tag);
        Assert.Equal(HttpStatusCode.OK, first.StatusCode);
        Assert.NotEqual(etag, first.Headers.ETag);
        using var late = await PatchAsync(id, """{"title":"late"}""", etag.Tag);
        await late.ProblemAsync(412, "precondition-failed");
        using var again = await _owner.SendAsync(HttpMethod.Get, $"/api/v1/videos/{id}", ("If-None-Match", first.Headers.ETag!.Tag));
        Assert.Equal((HttpStatusCode.NotModified, first.Headers.ETag), (again.StatusCode, again.Headers.ETag));
        using var second = await PatchAsync(id, """{"title":"second"}""", first.Headers.ETag.Tag);
        Assert.Equal("second", (await second.JsonAsync()).GetProperty("title").GetString());
    }

    [Fact]
    public async Task Of_many_changes_of_one_version_one_is_made()
    {
        var id = await _store.UploadedAsync(_ownerId);
        using var seen = await _owner.GetAsync($"/api/v1/videos/{id}", Ct);
        var answers = await Task.WhenAll(
            Enumerable.Range(0, 10).Select(i => PatchAsync(id, $$"""{"title":"{{i}}"}""", seen.Headers.ETag!.Tag))
        );
        Assert.Single(answers, answer => answer.StatusCode == HttpStatusCode.OK);
    }

    [Fact]
    public async Task Only_the_owner_changes_a_video()
    {
        var id = await _store.UploadedAsync(_ownerId);
        using var stranger = _host.Client((await _host.RegisterAsync(Ct)).Token);
        using var foreign = await PatchAsync(id, """{"title":"mine"}""", client: stranger);
        await foreign.ProblemAsync(404, "unknown-video");
        using var nobody = await PatchAsync(id, """{"title":"mine"}""", client: _host.Http);
        await nobody.ProblemAsync(401, "unauthorized");
    }

    [Fact]
    public async Task A_change_tells_the_owner_s_webhooks_once_and_nothing_changed_tells_nobody()
    {
        var webhook = await _store
            .Get<WebhookStore>()
            .CreateAsync(
                Guid.CreateVersion7(),
                _ownerId,
                "https://a.example",
                new Dictionary<string, bool> { ["video_updated"] = true },
                [],
                Ct
            );
        var id = await _store.UploadedAsync(_ownerId, name: "a.mp4");
        var before = (await GetAsync(id)).GetProperty("updated_at").GetDateTimeOffset();
        for (var i = 0; i < 2; i++)
        {
            using var answer = await PatchAsync(id, """{"title":"new","metadata":{"a":1.0}}""");
            Assert.True((await answer.JsonAsync()).GetProperty("updated_at").GetDateTimeOffset() > before);
        }

        Assert.Equal([WebhookEvents.VideoUpdated], await _store.EventsAsync(webhook!.Id));
        var payload = await _store.ScalarAsync<byte[]>("select payload from webhook_deliveries where webhook_id = $1", webhook.Id);
        Assert.Equal(
            $$$"""{"id":"{{{id}}}","filename":"a.mp4","size":10,"status":"pending","title":"new","metadata":{"a":1.0}}""",
            JsonElement.Parse(payload).GetProperty("data").GetRawText()
        );
    }

    [Fact]
    public async Task New_videos_have_the_configured_visibility()
    {
        var host = await shared.HostAsync(("Videos:DefaultVisibility", "private"));
        Assert.Contains("\"default_visibility\":\"private\"", await host.Http.GetStringAsync("/api/v1/auth/options", Ct));
        using MultipartFormDataContent form = new() { { new ByteArrayContent("\0no video"u8.ToArray()), "video", "a.mp4" } };
        using var client = host.Client((await host.RegisterAsync(Ct)).Token);
        using var uploaded = await client.PostAsync("/api/v1/videos/upload", form, Ct);
        Assert.Equal("private", (await uploaded.JsonAsync()).GetProperty("visibility").GetString());

        // As in the External API contract: a client without an account can follow and play its video.
        using MultipartFormDataContent open = new() { { new ByteArrayContent([0, 1]), "file", "a.mp4" } };
        using var anonymous = await host.Http.PostAsync("/upload", open, Ct);
        using var status = await host.Http.GetAsync(anonymous.Headers.Location, Ct);
        Assert.Equal(HttpStatusCode.OK, status.StatusCode);
    }

    [Fact]
    public async Task Everyone_sees_public_and_unlisted_videos_and_lists_only_public_ones()
    {
        Dictionary<string, Guid> videos = new(StringComparer.Ordinal);
        foreach (var visibility in (string[])["public", "unlisted", "private"])
        {
            var id = videos[visibility] = await _store.UploadedAsync(_ownerId, name: $"{visibility}.mp4");
            await _store.FinishAsync(await _store.ClaimAsync());
            using var changed = await PatchAsync(id, $$"""{"visibility":"{{visibility}}","tags":["shown"],"metadata":{"secret":1} }""");
            Assert.Equal(HttpStatusCode.OK, changed.StatusCode);
        }

        var waiting = await _store.UploadedAsync(_ownerId);
        using var published = await PatchAsync(waiting, """{"visibility":"public"}""");
        foreach (var query in (string[])["", "?q=public", "?tag=shown", "?limit=1"])
        {
            using var list = await _host.Http.GetAsync($"/api/v1/public/videos{query}", Ct);
            var only = Assert.Single((await list.JsonAsync()).GetProperty("videos").EnumerateArray());
            Assert.Equal(videos["public"], only.GetProperty("id").GetGuid());
        }

        using var unlisted = await _host.Http.GetAsync($"/api/v1/public/videos/{videos["unlisted"]}", Ct);
        var shown = await unlisted.JsonAsync();
        Assert.Equal(("unlisted", "ready"), (shown.GetProperty("title").GetString(), shown.GetProperty("status").GetString()));
        Assert.All((string[])["metadata", "filename", "size", "visibility", "downloads"], name =>
            Assert.False(shown.TryGetProperty(name, out _), name)
        );
        using var pending = await _host.Http.GetAsync($"/api/v1/public/videos/{waiting}", Ct);
        Assert.Equal("pending", (await pending.JsonAsync()).GetProperty("status").GetString());
        foreach (var hidden in (string[])[$"{videos["private"]}", $"{Guid.NewGuid()}", "x"])
        {
            using var answer = await _host.Http.GetAsync($"/api/v1/public/videos/{hidden}", Ct);
            await answer.ProblemAsync(404, "unknown-video");
        }

        using var deleted = await _owner.DeleteAsync($"/api/v1/videos/{videos["public"]}", Ct);
        using var gone = await _host.Http.GetAsync($"/api/v1/public/videos/{videos["public"]}", Ct);
        await gone.ProblemAsync(404, "unknown-video");
        using var empty = await _host.Http.GetAsync("/api/v1/public/videos", Ct);
        Assert.Empty((await empty.JsonAsync()).GetProperty("videos").EnumerateArray());
    }

    private async Task<JsonElement> GetAsync(Guid id)
    {
        using var answer = await _owner.GetAsync($"/api/v1/videos/{id}", Ct);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        return await answer.JsonAsync();
    }

    private Task<HttpResponseMessage> PatchAsync(
        Guid id,
        string patch,
        string? ifMatch = null,
        string type = "application/json",
        HttpClient? client = null
    ) => SendAsync(HttpMethod.Patch, $"/api/v1/videos/{id}", patch, ifMatch, type, client);

    private async Task<HttpResponseMessage> SendAsync(
        HttpMethod method,
        string path,
        string body,
        string? ifMatch = null,
        string type = "application/json",
        HttpClient? client = null
    )
    {
        using HttpRequestMessage request = new(method, path) { Content = new StringContent(body, MediaTypeHeaderValue.Parse(type)) };
        if (ifMatch is not null)
        {
            request.Headers.IfMatch.Add(new(ifMatch));
        }

        return await (client ?? _owner).SendAsync(request, Ct);
    }
}
