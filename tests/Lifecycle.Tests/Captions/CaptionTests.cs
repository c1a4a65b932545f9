using System.Text;
using Lifecycle.Contracts.Jobs;
using Lifecycle.Store.Tasks;
using Lifecycle.Store.Videos;
using Lifecycle.Tests.Access;
using VideoPlatform.Management.Usage;

namespace Lifecycle.Tests.Captions;

public sealed partial class CaptionTests(AllApis apis) : IClassFixture<AllApis>, IAsyncLifetime
{
    private readonly TestStore _store = apis.Store;
    private HttpClient _owner = null!;
    private Guid _ownerId;
    private Guid _video;

    private string Captions => $"/api/v1/videos/{_video}/captions";

    public async ValueTask InitializeAsync()
    {
        await _store.ExecuteAsync("delete from videos");
        (_ownerId, var token) = await apis.Host.RegisterAsync(Ct);
        _owner = apis.Host.Client(token);
        _video = await _store.UploadedAsync(_ownerId);
    }

    public ValueTask DisposeAsync()
    {
        _owner.Dispose();
        return default;
    }

    [Fact]
    public async Task A_track_is_stored_before_the_video_is_ready_and_survives_every_refusal()
    {
        const string Expected = "WEBVTT\n\n00:00:00.000 --> 00:00:02.000\nOlá &amp; é\n\n";
        await _store.ExecuteAsync(
            """insert into webhooks (id, owner_id, url, events, secret) values ($1, $1, $2, '{"video_updated":true}', '')""",
            _ownerId,
            $"{_owner.BaseAddress}alive"
        );
        using ByteArrayContent latin = new(Encoding.Latin1.GetBytes(Srt("Olá & é")))
        {
            Headers = { ContentType = new("text/plain", "windows-1252") },
        };
        using var created = await _owner.PutAsync($"{Captions}/PT_br", latin, Ct);
        Assert.Equal((201, Expected), ((int)created.StatusCode, await created.Content.ReadAsStringAsync(Ct)));

        Assert.StartsWith("Line 2:", await RefusedAsync("pt-BR", "1\nsoon\nb", 400, "unreadable-captions"));
        await RefusedAsync("pt-BR", "WEBVTT", 400, "unreadable-captions");
        await RefusedAsync("pt-BR", Srt("b").PadRight(10_000_001), 413, "too-large");
        await RefusedAsync("pt-BR?label=a%0Ab", Srt("b"), 400, "invalid-field");
        await RefusedAsync("portuguese", Srt("b"), 400, "invalid-field");
        await new UsageStore(_store.Database).SetQuotaAsync(_ownerId, 100, Ct);
        await RefusedAsync("pt-BR", Srt(new string('b', 100)), 507, "storage-quota-exceeded");
        using var other = apis.Host.Client((await apis.Host.RegisterAsync(Ct)).Token);
        await other.ExpectAsync($"GET {Captions}/pt-BR", null, "404 unknown-video");
        await other.ExpectAsync($"DELETE {Captions}/pt-BR", null, "404 unknown-video");
        await _owner.ExpectAsync($"POST {Captions}/en/transcribe", null, "409 caption-conflict");
        Assert.Equal(Expected, await _owner.GetStringAsync($"{Captions}/pt-br", Ct));
        Assert.Equal(["video.updated"], await _store.EventsAsync(_ownerId));

        _owner.DefaultRequestHeaders.IfMatch.Add(created.Headers.ETag!);
        using MultipartFormDataContent form = new() { { new StringContent(Srt("Oi")), "file", "a.srt" } };
        using var replaced = await _owner.PutAsync($"{Captions}/pt-BR", form, Ct);
        Assert.EndsWith("\nOi\n\n", await replaced.Content.ReadAsStringAsync(Ct));
        await RefusedAsync("pt-BR", Srt("b"), 412, "precondition-failed");
        Assert.Equal(
            "Português (BR)",
            (await _owner.ExpectAsync($"GET {Captions}", null, "200")).GetProperty("captions")[0].Field("label")
        );
        await _owner.ExpectAsync($"DELETE {Captions}/pt-BR", null, "204");
        await _owner.ExpectAsync($"GET {Captions}/pt-BR", null, "404 unknown-captions");
        Assert.Empty(await FindAsync("oi"));
    }

    [Fact]
    public async Task Viewers_with_a_token_get_the_track_and_its_corrections()
    {
        await _owner.ExpectAsync($"PATCH videos/{_video}", new { visibility = "private" }, "200");
        await PublishAsync(5, hasVideo: true);
        var query = $"?token={(await _owner.PostForJsonAsync($"/api/v1/videos/{_video}/playback-tokens", new { })).Field("token")}";
        using var viewer = LocalClient.Create(new Uri((await apis.GetAsync("Streaming.Api")).Address, $"/stream/{_video}/"));
        var plain = await viewer.GetStringAsync($"manifest{query}", Ct);
        Assert.DoesNotContain("SUBTITLES", plain);
        Assert.DoesNotContain("CLOSED-CAPTIONS", plain); // a video of an early release can have captions only in its frames

        await PutAsync("one", "two", "three", "beyond");
        await ServedAsync("manifest", text =>
            text.Contains($"URI=\"manifest/captions-en{query}\"") && text.Contains("SUBTITLES=\"subtitles\"")
        );
        await ServedAsync("manifest/captions-en", text => text.Contains($"#EXTINF:5.000000,\n../segment/v1-captions-en.hls.vtt{query}\n"));
        HlsRules.CheckSubtitles(await viewer.GetStringAsync($"segment/v1-captions-en.hls.vtt{query}", Ct));
        await ServedAsync("segment/v1-captions-en.vtt", text =>
            text.StartsWith("WEBVTT\n\n", StringComparison.Ordinal)
            && text.EndsWith("00:00:04.000 --> 00:00:05.000\nthree\n\n", StringComparison.Ordinal)
        );
        await ServedAsync("manifest.mpd", text => text.Contains($"<BaseURL>segment/v1-captions-en.vtt{query}</BaseURL>"));
        await viewer.ExpectAsync($"GET /stream/{_video}/segment/v1-captions-en.vtt", null, "404 unknown-video");
        var shown = await apis.Host.Http.ExpectAsync($"GET public/videos/{_video}{query}", null, "200");
        Assert.EndsWith($"/stream/{_video}/segment/v1-captions-en.vtt{query}", shown.GetProperty("captions")[0].Field("url"));

        await PutAsync("corrected");
        await ServedAsync("segment/v1-captions-en.vtt", text => text.Contains("corrected"));
        await _owner.ExpectAsync($"DELETE {Captions}/en", null, "204");
        await ServedAsync("manifest", text => text != plain && text.Replace(",CLOSED-CAPTIONS=NONE", "") == plain);

        using var sdh = await _owner.PutAsync(
            $"{Captions}/en-x-sdh",
            new StringContent("WEBVTT\n\n00:00.000 --> 00:01.000\n[music]\n"),
            Ct
        );
        HlsRules.Check("manifest", await ServedAsync("manifest", text => text.Contains("captions-en-x-sdh")));
        HlsRules.Check("captions", await ServedAsync("manifest/captions-en-x-sdh", _ => true));

        Task<string> ServedAsync(string path, Func<string, bool> accept) =>
            Poll.UntilAsync(() => viewer.GetStringAsync(path + query, Ct), accept, Timely.Within(30), path);
    }

    [Fact]
    public async Task A_trim_hides_words_and_its_undoing_restores_them_beside_corrections()
    {
        await PutAsync("secret", "middle", "ending");
        await PublishAsync(6);
        await _owner.ExpectAsync($"PUT videos/{_video}/trim", new { start = 2, end = 4 }, "202");
        await PublishAsync(2);
        Assert.Equal("WEBVTT\n\n00:00:00.000 --> 00:00:02.000\nmiddle\n\n", await _owner.GetStringAsync($"{Captions}/en", Ct));
        Assert.Empty(await FindAsync("secret or ending"));
        Assert.Equal(["a@0"], await FindAsync("middle"));

        await PutAsync("centre");
        await _owner.ExpectAsync($"DELETE videos/{_video}/trim", null, "202");
        await PublishAsync(6);
        Assert.Equal(["a@0@2@4"], await FindAsync("secret centre ending"));
    }

    [Fact]
    public async Task A_new_file_brings_back_neither_trimmed_words_nor_those_of_the_old_file()
    {
        await PutAsync("secret", "middle");
        using var german = await _owner.PutAsync($"{Captions}/de", new StringContent(Srt("alt", "alt")), Ct);
        Assert.Equal(1, await _store.ExecuteAsync("update captions set origin = 'embedded' where language = 'de'"));
        await PublishAsync(6);
        await _owner.ExpectAsync($"PUT videos/{_video}/trim", new { start = 2, end = 4 }, "202");
        await PublishAsync(2);
        await _owner.ExpectAsync($"DELETE videos/{_video}/trim", null, "202");
        await _store.ExecuteAsync("insert into video_sources (video_id, source_key, bytes) values ($1, 'another file', 1)", _video);
        await _store.ExecuteAsync("update jobs set source_key = 'another file' where state = 'queued'");
        await PublishAsync(6);
        Assert.Empty(await FindAsync("secret or alt"));
        Assert.Equal(["a@0"], await FindAsync("middle"));
        Assert.Equal(2, (await _store.Get<VideoStore>().KeptAsync(_video, Ct)).Count);
    }

    [Fact]
    public async Task Captions_last_as_long_as_their_video_can_be_restored()
    {
        await PutAsync("kept");
        await PublishAsync(6, ""","subtitles":{}""");
        await _owner.DeleteAsync($"/api/v1/videos/{_video}", Ct);
        Assert.Empty(await FindAsync("kept"));
        await _owner.PostForJsonAsync($"/api/v1/videos/{_video}/restore", null);
        Assert.Equal(["a@0"], await FindAsync("kept"));
        Assert.Equal(JobKind.Subtitles, (await _store.ClaimAsync()).Job);

        await _owner.DeleteAsync($"/api/v1/videos/{_video}", Ct);
        await _store.ExecuteAsync("update restorable_videos set until = now()");
        await Poll.UntilAsync(
            async () =>
            {
                await _store.Get<VideoStore>().EndUndoAsync(Ct);
                return await _store.ScalarAsync<bool>("select not exists (table captions) and not exists (table spoken_passages)");
            },
            Timely.Within(10),
            "the removal of the words"
        );
    }

    /// <summary>Each text lasts two seconds.</summary>
    private static string Srt(params string[] texts) =>
        string.Concat(
            texts.Select((text, i) => $"{TimeSpan.FromSeconds(2 * i)},000 --> {TimeSpan.FromSeconds((2 * i) + 2)},000\n{text}\n\n")
        );

    private async Task PutAsync(params string[] texts)
    {
        using var response = await _owner.PutAsync($"{Captions}/en", new StringContent(Srt(texts)), Ct);
        response.EnsureSuccessStatusCode();
    }

    private async Task<string> RefusedAsync(string language, string file, int status, string code)
    {
        using var response = await _owner.PutAsync($"{Captions}/{language}", new StringContent(file), Ct);
        return (await response.ProblemAsync(status, code)).Field("detail");
    }

    /// <summary>Ends the next job with a version of one audio track, from a source of six seconds.</summary>
    private async Task PublishAsync(int seconds, string media = "", bool hasVideo = false)
    {
        const string Stored = """{"key":"k","bytes":1,"sha256":"0123456789abcdef0123456789abcdef","contentType":"video/mp4"}""";
        var outcomes = _store.Get<TaskOutcomes>();
        await outcomes.CompletePlanAsync(await _store.ClaimAsync(), "{}", PlannedWork.Of(0, audio: false), Ct);
        var task = await _store.ClaimAsync();
        var track = $$"""
            "timescale":1,"peakBandwidth":1,"averageBandwidth":1,"init":{{Stored}},
            "segments":[{"object":{{Stored}},"start":0,"duration":{{seconds}}}]
            """;
        var video = hasVideo ? $$"""{"name":"360p","codecs":"avc1.64001e",{{track}},"width":640,"height":360,"frameRate":25}""" : "";
        var catalogue = $$"""
            {"version":{{task.Version}},"durationSeconds":{{seconds}},"video":[{{video}}],"audio":[{"name":"audio-1","codecs":"mp4a.40.2",
            {{track}},"language":"en","label":"English","channels":1,"isDefault":true}]}
            """;
        await outcomes.CompleteFinalAsync(task, new(catalogue, "{}", $$"""{"durationSeconds":6{{media}}}"""), Ct);
    }
}
