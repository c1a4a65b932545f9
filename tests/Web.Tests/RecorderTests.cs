using System.Net;
using AngleSharp.Html.Parser;

namespace Web.Tests;

public sealed class RecorderTests : IClassFixture<Site>
{
    private const string Id = Fixtures.Id;
    private const string Me = "0194720e-8c10-7b5e-9d3a-2f6b1c0e4a71";
    private const string VideoApi = $"/api/v1/videos/{Id}";

    private readonly Site _site;

    public RecorderTests(Site site)
    {
        _site = site;
        site.Asked.Clear();
        site.Answer(VideoApi, 200, Fixtures.Video);
        site.Answer($"{VideoApi}/versions", 200, """{"versions":[{"version":1,"status":"current","source_duration":60}]}""");
        site.Answer($"/files/{Id}", 507, """{"title":"The account's storage quota is used up."}""");
    }

    [Theory]
    [InlineData("/record", "self")]
    [InlineData("/lti/record", "self")]
    [InlineData("/upload", "")]
    [InlineData("/lti/embed", "")]
    public async Task Only_the_recorder_may_use_the_camera_and_the_microphone(string page, string allowed)
    {
        var (status, _, response) = await _site.OpenAsync(page);
        Assert.Equal(HttpStatusCode.OK, status);
        Assert.StartsWith($"camera=({allowed}), microphone=({allowed})", Assert.Single(response.Headers.GetValues("Permissions-Policy")));
    }

    [Fact]
    public async Task A_saved_recording_has_its_player_its_cuts_its_audience_and_the_reason_for_its_end()
    {
        using var page = new HtmlParser().ParseDocument((await _site.OpenAsync($"/record?video={Id}&ended=limit")).Html);
        Assert.All((string[])["media-controller", "[data-editing] [data-trim]", "#share"], part =>
            Assert.NotNull(page.QuerySelector(part))
        );
        Assert.Contains("ended at the limit", page.Body!.TextContent);
        Assert.Null(page.QuerySelector("[data-recorder]"));
    }

    [Fact]
    public async Task A_video_that_is_only_shared_with_the_account_is_not_its_recording()
    {
        _site.Answer(VideoApi, 200, $$"""{"id":"{{Id}}","title":"Cells","status":"ready","role":"editor"}""");
        Assert.Equal(HttpStatusCode.NotFound, (await _site.OpenAsync($"/record?video={Id}")).Status);
    }

    [Theory]
    [InlineData(Me, true, 507)]
    [InlineData("0194720e-8c10-7b5e-9d3a-2f6b1c0e00c0", true, 401)]
    [InlineData(Me, false, 400)]
    public async Task Bytes_are_relayed_only_for_the_account_that_recorded_them(string account, bool hasToken, int expected)
    {
        var (_, html, opened) = await _site.OpenAsync("/record");
        using var page = new HtmlParser().ParseDocument(html);
        using HttpRequestMessage request = new(HttpMethod.Patch, $"/web/recordings/{Id}")
        {
            Content = new ByteArrayContent("cells"u8.ToArray()),
        };
        var cookie = opened.Headers.GetValues("Set-Cookie").First().Split(';')[0];
        request.Headers.Add("Cookie", $"videoplatform-session={Site.Session}; {cookie}");
        request.Headers.Add("Accept", "application/json");
        request.Headers.Add("X-Account", account);
        request.Headers.Add(
            "X-CSRF-Token",
            hasToken ? page.QuerySelector("[name=__RequestVerificationToken]")!.GetAttribute("value") : "old"
        );

        using var response = await _site.Http.SendAsync(request, Ct);

        Assert.Equal(expected, (int)response.StatusCode);
        var relayed = _site
            .Asked.Where(asked => asked.Method == "PATCH")
            .Select(asked => $"{asked.Path} {asked.Authorization} {asked.Body}");
        Assert.Equal(expected == 507 ? [$"/files/{Id} Bearer {Site.Session} cells"] : [], relayed);
        Assert.Equal(expected == 507, (await response.Content.ReadAsStringAsync(Ct)).Contains("quota"));
    }
}
