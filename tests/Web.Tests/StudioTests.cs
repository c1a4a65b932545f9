using System.Net;

namespace Web.Tests;

/// <summary>What owners and editors see and do in the library, and on the pages of a video and a playlist.</summary>
public sealed class StudioTests : IClassFixture<Site>
{
    private const string Id = Fixtures.Id;
    private const string Course = "0194720e-8c10-7b5e-9d3a-2f6b1c0e00c0";
    private const string VideoApi = $"/api/v1/videos/{Id}";
    private const string CourseApi = $"/api/v1/playlists/{Course}";
    private const string Editor = "\"role\":\"editor\"";
    private const string Biology = $"\"id\":\"{Course}\",\"title\":\"Biology\",\"visibility\":\"private\"";
    private const string Cells = $"\"id\":\"{Id}\",\"title\":\"Cells\",\"status\":\"ready\",\"visibility\":\"private\"";

    private readonly Site _site;

    public StudioTests(Site site)
    {
        _site = site;
        site.Asked.Clear();
        site.Addresses.Clear();
        site.Answer("/api/v1/videos", 200, Fixtures.Videos);
        site.Answer(VideoApi, 200, Fixtures.Video);
        site.Answer("/api/v1/playlists", 200, $$"""{{{Biology}},"playlists":[{{{Biology}}}]}"""); // the list, and a new one
        site.Answer(CourseApi, 200, $$"""{{{Biology}},"videos":[{{{Cells}}}]}""");
        site.Answer($"{CourseApi}/videos", 200, $$"""{{{Biology}}}""");
    }

    [Theory]
    [InlineData("/upload")]
    [InlineData("/library")]
    [InlineData($"/videos/{Id}")]
    public async Task Add_to_playlist_offers_editable_playlists_and_names_the_consequence(string page)
    {
        var html = await OpenAsync(page);
        Assert.Contains($"<option value=\"{Course}\"", html);
        Assert.Contains("even if it is private", html);
        Assert.Contains("/api/v1/playlists?scope=editable&limit=100", _site.Addresses);
    }

    [Theory]
    [InlineData(Course, $"{CourseApi}/videos", $$"""{"video_ids":["{{Id}}"]}""")]
    [InlineData("", "/api/v1/playlists", $$"""{"title":"Biology","video_ids":["{{Id}}"]}""")]
    public async Task One_request_adds_videos_to_an_existing_or_a_new_playlist(string playlist, string path, string body)
    {
        Assert.Contains("Added 1 video to Biology.", await AddAsync(playlist, " Biology ", [Id, Id]));
        var sent = Assert.Single(_site.Asked, asked => asked.Method == "POST");
        Assert.Equal((path, body), (sent.Path, sent.Body));
    }

    [Theory]
    [InlineData(Course, 0, "Select at least one video.")]
    [InlineData(Course, 201, "at most 200 videos")]
    [InlineData("", 1, "give the new one a name")]
    public async Task An_impossible_addition_is_explained(string playlist, int count, string expected)
    {
        Assert.Contains(expected, await AddAsync(playlist, " ", Enumerable.Range(0, count).Select(_ => $"{Guid.CreateVersion7()}")));
        Assert.DoesNotContain(_site.Asked, asked => asked.Method == "POST");
    }

    [Theory]
    [InlineData("editor", "videos")]
    [InlineData("viewer", "watch")]
    public async Task Shared_videos_are_filtered_by_playlist_and_cannot_be_selected(string role, string page)
    {
        _site.Answer("/api/v1/videos", 200, $$"""{"videos":[{{{Cells}},"role":"{{role}}","views":1234}]}""");
        var html = await OpenAsync($"/library?view=table&scope=shared&q=cell&playlist_id={Course}");
        Assert.Contains($"/api/v1/videos?q=cell&playlist_id={Course}&limit=48&views=true&sort=relevance&scope=shared", _site.Addresses);
        Assert.Contains($"href=\"/{page}/{Id}\"", html);
        Assert.Contains(">1,234<", html);
        Assert.DoesNotContain("name=\"ids\"", html);
    }

    [Fact]
    public async Task Technical_tabs_are_listed_only_under_Advanced()
    {
        Assert.DoesNotContain("?tab=events", await OpenAsync($"/videos/{Id}"));
        var html = await OpenAsync($"/videos/{Id}?tab=json");
        Assert.Contains("aria-current=\"true\">Advanced", html);
        Assert.Contains("?tab=events", html);
    }

    [Theory]
    [InlineData("", "name=\"tags\"")]
    [InlineData("share", "name=\"tags\"")]
    [InlineData("jobs", "name=\"tags\"")]
    [InlineData("captions", "Add captions")]
    [InlineData("edit", $"{Id}/trim")]
    public async Task An_editor_plays_a_private_video_and_gets_nothing_that_is_the_owner_s(string tab, string expected)
    {
        _site.Answer(VideoApi, 200, $$"""{{{Cells}},{{Editor}}}""");
        _site.Answer($"/api/v1/public/videos/{Id}", 200, $$"""{"playback":{"hls":"/manifest?token=granted"},{{Cells}}}""");
        _site.Answer($"{VideoApi}/captions", 200, """{"captions":[]}""");
        _site.Answer($"{VideoApi}/versions", 200, """{"versions":[{"version":2,"status":"current"},{"version":1,"status":"replaced"}]}""");
        var html = await OpenAsync($"/videos/{Id}?tab={tab}");
        Assert.Contains(expected, html);
        Assert.Contains("/manifest?token=granted", html);
        Assert.DoesNotMatch("name=\"visibility|/delete|/replace|/restore|remove_older|>Share<|Advanced|Add to course", html);
        Assert.All(_site.Addresses, address => Assert.DoesNotMatch("playback-tokens|jobs|share-links|access", address));
    }

    [Fact]
    public async Task An_editor_orders_a_playlist_but_does_not_share_it_or_remove_the_videos_of_others()
    {
        _site.Answer(CourseApi, 200, $$"""{{{Biology}},{{Editor}},"videos":[{{{Cells}},{{Editor}}},{"id":"{{Course}}"}]}""");
        var html = await OpenAsync($"/playlists/{Course}/edit");
        Assert.Contains($"/move/{Id}", html);
        Assert.Contains($"/remove/{Course}", html);
        Assert.DoesNotMatch($"name=\"visibility|/delete|/remove/{Id}", html);
        Assert.DoesNotContain("name=\"visibility", await OpenAsync($"/playlists/{Course}/edit?tab=details"));
        Assert.All(_site.Addresses, address => Assert.DoesNotMatch("share-links|access", address));
    }

    [Theory]
    [InlineData(200, "data-figure=\"views\">42<")]
    [InlineData(503, "The viewing figures could not be loaded.")]
    public async Task A_course_shows_its_totals_and_works_without_them(int status, string expected)
    {
        _site.Answer($"{CourseApi}/analytics", status, """{"total":{"views":42},"videos":[{"title":"Cells","total":{"views":42}}]}""");
        Assert.Contains(expected, await OpenAsync($"/playlists/{Course}/edit?tab=views"));
    }

    [Fact]
    public async Task The_picker_reaches_every_page_of_the_library()
    {
        var html = await OpenAsync($"/playlists/{Course}/edit?q=cell&after=w");
        Assert.Contains("/api/v1/videos?q=cell&after=w&scope=own&sort=title&limit=100", _site.Addresses);
        Assert.Contains("?q=cell&amp;after=x", html);
        Assert.Contains("Select this page", html);
    }

    [Fact]
    public async Task A_viewer_finds_the_shared_courses_at_the_address_of_playlists()
    {
        await using Site site = new();
        await site.InitializeAsync();
        site.Answer("/api/v1/auth/me", 200, Fixtures.Me.Replace("\"user\"", "\"viewer\"", StringComparison.Ordinal));
        site.Answer("/api/v1/courses", 200, """{"courses":[{"id":"1","title":"Biology","role":"viewer"}]}""");
        var (_, html, _) = await site.OpenAsync("/playlists");
        Assert.Contains(">Biology<", html);
        Assert.DoesNotContain("Create a course", html);
    }

    [Theory]
    [InlineData("admin", "0194720e-8c10-7b5e-9d3a-2f6b1c0e4a71", $"/videos/{Id}", "Add to course", true)]
    [InlineData("admin", Course, $"/videos/{Id}", "Add to course", false)]
    [InlineData("viewer", Course, "/library", "href=\"/upload\"", false)]
    public async Task An_account_is_offered_only_what_it_may_do(string role, string owner, string page, string offer, bool expected)
    {
        await using Site site = new();
        await site.InitializeAsync();
        site.Answer("/api/v1/auth/me", 200, Fixtures.Me.Replace("\"user\"", $"\"{role}\"", StringComparison.Ordinal));
        site.Answer("/api/v1/videos", 200, """{"videos":[]}""");
        site.Answer(VideoApi, 200, Fixtures.Video);
        const string Unshared = """ "visibility":"public","grants":[],"share_links":[],"through":[] """;
        site.Answer($"{VideoApi}/access", 200, $$"""{"owner":{"id":"{{owner}}"},{{Unshared}}}""");
        var (status, html, _) = await site.OpenAsync(page);
        Assert.Equal((HttpStatusCode.OK, expected), (status, html.Contains(offer, StringComparison.Ordinal)));
    }

    [Fact]
    public async Task A_trim_that_ends_before_it_starts_is_explained()
    {
        _site.Answer($"{VideoApi}/versions", 200, """{"versions":[{"version":1,"status":"current","source_duration":60}]}""");
        using var response = await _site.PostAsync($"/web/videos/{Id}/trim", "/upload", ("start", "0:09"), ("end", "4"));
        Assert.Contains("The end must come after the start.", await response.Content.ReadAsStringAsync(Ct));
    }

    private async Task<string> OpenAsync(string page)
    {
        var (status, html, _) = await _site.OpenAsync(page);
        Assert.Equal(HttpStatusCode.OK, status);
        return html;
    }

    private async Task<string> AddAsync(string playlist, string title, IEnumerable<string> ids)
    {
        using var response = await _site.PostAsync(
            "/web/videos/batch",
            "/upload",
            [("action", "playlist"), ("playlist", playlist), ("playlist_title", title), .. ids.Select(id => ("ids", id))]
        );
        return await response.Content.ReadAsStringAsync(Ct);
    }
}
