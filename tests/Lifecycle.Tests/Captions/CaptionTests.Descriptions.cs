using Lifecycle.Store.Captions;
using Lifecycle.Tests.Access;

namespace Lifecycle.Tests.Captions;

public sealed partial class CaptionTests
{
    private const string Described = "en-x-describe";

    [Theory]
    [InlineData("unlisted")]
    [InlineData("private")]
    public async Task Descriptions_reach_viewers_beside_captions_and_never_as_captions(string visibility)
    {
        await _owner.ExpectAsync($"PATCH videos/{_video}", new { visibility }, "200");
        await PutAsync("hello");
        await SendAsync("EN-x-Describe", Srt("blackboard"));
        await PublishAsync(6);
        var query = $"?token={(await _owner.PostForJsonAsync($"/api/v1/videos/{_video}/playback-tokens", new { })).Field("token")}";

        foreach (var path in (string[])[Captions, $"videos/{_video}", $"public/videos/{_video}{query}"])
        {
            var body = await _owner.ExpectAsync($"GET {path}", null, "200");
            Assert.Equal("en", Assert.Single(body.GetProperty("captions").EnumerateArray()).Field("language"));
            Assert.Equal("English (descriptions)", Assert.Single(body.GetProperty("descriptions").EnumerateArray()).Field("label"));
        }

        using var viewer = LocalClient.Create((await apis.GetAsync("Streaming.Api")).Address);
        foreach (var name in (string[])["manifest", "manifest.mpd"])
        {
            var manifest = await viewer.GetStringAsync($"/stream/{_video}/{name}{query}", Ct);
            Assert.Contains("captions-en", manifest);
            Assert.DoesNotContain(Described, manifest);
        }

        var file = $"/stream/{_video}/segment/v1-captions-{Described}.vtt";
        Assert.Contains("blackboard", await viewer.GetStringAsync(file + query, Ct));
        using var tokenless = await viewer.GetAsync(file, Ct);
        Assert.Equal(visibility == "private" ? 404 : 200, (int)tokenless.StatusCode);
        Assert.Empty(await FindAsync("blackboard"));

        Uri link = new((await _owner.ExpectAsync("POST share-links", new { video_id = _video }, "201")).Field("url"));
        using var shared = await apis.Host.Http.SendAsync(HttpMethod.Get, "/api/v1/public/shared", ("X-Share-Link", link.Fragment[1..]));
        var address = (await shared.JsonAsync()).GetProperty("video").GetProperty("descriptions")[0].Field("url");
        Assert.Contains("blackboard", await viewer.GetStringAsync(new Uri(viewer.BaseAddress!, address).PathAndQuery, Ct));
    }

    [Fact]
    public async Task Descriptions_follow_a_trim_and_outlast_the_deletion_of_all_captions()
    {
        await SendAsync(Described, Srt("secret", "middle"));
        await PublishAsync(6);
        await _owner.ExpectAsync($"PUT videos/{_video}/trim", new { start = 2 }, "202");
        await PublishAsync(4);
        await _owner.ExpectAsync($"POST {Captions}/clear", null, "204");
        Assert.Equal("WEBVTT\n\n00:00:00.000 --> 00:00:02.000\nmiddle\n\n", await _owner.GetStringAsync($"{Captions}/{Described}", Ct));
    }

    [Fact]
    public async Task Descriptions_are_not_transcribed_and_do_not_prevent_automatic_captions()
    {
        await PublishAsync(6);
        CaptionJobs jobs = new(_store.Database);
        Assert.Equal(CaptionOutcome.NotSpeech, (await jobs.TranscribeAsync(_video, Described, Ct)).Outcome);
        var (_, job) = await jobs.TranscribeAsync(_video, "en", Ct);
        await _store.ExecuteAsync("update caption_jobs set is_unasked = true");

        await SendAsync(Described, Srt("blackboard"));
        Assert.NotNull(await jobs.FindAsync(job, Ct));
        await _owner.ExpectAsync($"DELETE {Captions}/{Described}", null, "204");
        Assert.NotNull(await jobs.FindAsync(job, Ct));
        await PutAsync("hello");
        Assert.Null(await jobs.FindAsync(job, Ct));
    }
}
