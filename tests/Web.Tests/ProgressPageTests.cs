using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;

namespace Web.Tests;

public sealed class ProgressPageTests : IClassFixture<Site>
{
    private const string Id = Fixtures.Id;
    private const string Lesson = $"/watch/{Id}?list={Id}&autoplay=1";
    private const string Video = $$"""{"id":"{{Id}}","title":"Cells","status":"ready","playback":{"hls":"/stream/{{Id}}/manifest"} }""";

    private readonly Site _site;

    public ProgressPageTests(Site site)
    {
        _site = site;
        site.Answer("/api/v1/auth/me", 200, Fixtures.Me);
        site.Answer($"/api/v1/public/videos/{Id}", 200, Video);
        site.Answer($"/api/v1/public/playlists/{Id}", 200, $$"""{"id":"{{Id}}","title":"Biology","videos":[{{Video}}]}""");
    }

    [Theory]
    [InlineData(null, true, true)]
    [InlineData(false, false, false)]
    [InlineData(true, true, false)]
    public async Task A_course_that_asks_shows_its_notice_and_its_own_ticks_and_waits_for_the_first_play(
        bool? hasBegun,
        bool autoplays,
        bool isTicked
    )
    {
        AnswerProgress(hasBegun);
        using var page = await OpenAsync(Lesson);

        Assert.Equal(hasBegun is not null, page.QuerySelector(".completion-notice") is not null);
        Assert.Equal(hasBegun is null ? null : Id, page.QuerySelector("[data-reports]")!.GetAttribute("data-completion"));
        Assert.Equal(autoplays, page.QuerySelector("hls-video")!.HasAttribute("autoplay"));
        Assert.Equal(isTicked, !page.QuerySelector(".finished")!.HasAttribute("hidden"));
    }

    [Fact]
    public async Task A_lesson_opens_in_the_course_that_asks_and_offers_the_choice_if_several_do()
    {
        AnswerProgress(hasBegun: true);
        using var inCourse = await OpenAsync($"/watch/{Id}");
        Assert.NotNull(inCourse.QuerySelector("[data-completion]"));
        Assert.NotNull(inCourse.QuerySelector(".completion-notice + .screen"));

        AnswerProgress(hasBegun: true, courses: 2);
        using var outside = await OpenAsync($"/watch/{Id}");
        Assert.Null(outside.QuerySelector("[data-completion]"));
        Assert.Contains("<7b>", outside.QuerySelector($".notice a[href='/watch/{Id}?list={Id}']")!.TextContent);
    }

    [Fact]
    public async Task A_video_plays_while_progress_is_unavailable_and_the_page_says_so()
    {
        _site.Answer("/api/v1/progress", 503, "{}");
        using var page = await OpenAsync(Lesson);

        Assert.NotNull(page.QuerySelector("hls-video"));
        Assert.Contains("no longer saved", page.QuerySelector(".unsaved")!.TextContent);
    }

    [Fact]
    public async Task The_front_page_begins_with_a_class_s_live_channel_and_an_admin_s_checklist()
    {
        AnswerProgress(hasBegun: null);
        _site.Answer("/api/v1/auth/me", 200, Fixtures.Me.Replace("\"user\"", "\"admin\""));
        _site.Answer("/api/v1/public/videos", 200, """{"videos":[]}""");
        _site.Answer("/api/v1/courses", 200, """{"courses":[{"id":"ch_1","kind":"channel","title":"Hall","is_live":true}]}""");
        _site.Answer("/api/v1/site/setup", 200, """{"shows_checklist":true,"done":["look"]}""");
        using var page = await OpenAsync("/");

        Assert.Equal(
            ["Live now", "Set up your site", "Continue watching", "Your courses"],
            page.QuerySelectorAll("h1").Take(4).Select(each => each.TextContent)
        );
        Assert.Equal("/live/ch_1", page.QuerySelector("main a")!.GetAttribute("href"));
        Assert.Equal("look", Assert.Single(page.QuerySelectorAll(".checklist li:has(.done)")).GetAttribute("data-key"));
    }

    /// <param name="hasBegun">Null if the course does not ask for completion.</param>
    private void AnswerProgress(bool? hasBegun, int courses = 1)
    {
        var begun = $"{hasBegun}".ToLowerInvariant();
        var asked = $$"""{"playlist_id":"{{Id}}","title":"<7b>","request_id":"{{Id}}","has_begun":{{begun}},"finished":[]}""";
        _site.Answer(
            "/api/v1/progress",
            200,
            $$"""
            {"is_offered":true,"is_on":true,"videos":[{"video_id":"{{Id}}","is_finished":true}],
             "completions":[{{string.Join(',', Enumerable.Repeat(asked, hasBegun is null ? 0 : courses))}}]}
            """
        );
    }

    private async Task<IHtmlDocument> OpenAsync(string path) =>
        await new HtmlParser().ParseDocumentAsync((await _site.OpenAsync(path)).Html, Ct);
}
