using System.Net;
using System.Text.Json.Nodes;
using AngleSharp.Html.Parser;
using Lifecycle.Contracts.Media;
using Testing.Media;
using VideoPlatform.Web.Components;

namespace Web.Tests;

public sealed class EditTabTests(Site site) : IClassFixture<Site>
{
    private const string Page = $"/videos/{Fixtures.Id}?tab=edit";
    private const string Api = $"/api/v1/videos/{Fixtures.Id}";
    private const string Current = """{"version":2,"status":"current","start":65.25,"source_duration":3700}""";
    private const string ServedCuts = "0:05.125 - 0:07\n1:00:00 - 1:01:00.5";
    private const string WithCuts = """
        {"version":2,"status":"current","source_duration":3700,"cuts":[{"start":5.125,"end":7},{"start":3600,"end":3660.5}]}
        """;

    [Theory]
    [InlineData("""{"version":3,"status":"processing","job":{"progress":40}}""", "<progress value=\"0.4\"")]
    [InlineData("""{"version":3,"status":"failed","job":{"error":{"reason":"Not a <video>."}}}""", "unchanged. Not a &lt;video&gt;.")]
    [InlineData("""{"version":1,"status":"replaced"}""", "/versions/1/restore")]
    public async Task Each_state_of_a_version_is_shown(string version, string expected)
    {
        site.Answer(Api, 200, Fixtures.Video);
        site.Answer($"{Api}/versions", 200, $$"""{"versions":[{{version}},{{Current}}]}""");
        var (_, html, _) = await site.OpenAsync(Page);
        Assert.Contains(expected, html, StringComparison.Ordinal);
        Assert.Contains("from 1:05.3", html, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("0:01.2", "0:06", "\"start\":1.234,\"end\":6,")]
    [InlineData("0:02", "0:07.7", "\"start\":2,\"end\":7.654,")]
    [InlineData("0:01.2", "0:10.2", "\"start\":1.234,\"end\":10.168,")]
    public async Task A_time_that_is_shown_rounded_stays_exact(string start, string end, string expected)
    {
        const string Versions = """{"versions":[{"version":2,"status":"current","start":1.234,"end":7.654,"source_duration":10.168}]}""";
        site.Answer($"{Api}/versions", 200, Versions);
        site.Answer($"{Api}/trim", 200, Versions);
        (string, string)[] fields = [("start", start), ("was.start", "0:01.2"), ("end", end), ("was.end", "0:07.7")];
        using var response = await site.PostAsync($"/web/videos/{Fixtures.Id}/trim", "/upload", fields);
        Assert.Contains(expected, site.Asked.Last(asked => asked.Method == "PUT").Body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_timeline_has_the_served_cuts_and_the_form_those_of_the_version_that_is_being_made()
    {
        const string Next = """{"version":3,"status":"processing","job":{"progress":40},"cuts":[{"start":1,"end":2}]}""";
        site.Answer(Api, 200, Fixtures.Video);
        site.Answer($"{Api}/versions", 200, $$"""{"versions":[{{Next}},{{WithCuts}}]}""");
        using var page = new HtmlParser().ParseDocument((await site.OpenAsync(Page)).Html);
        Assert.Equal(ServedCuts, page.QuerySelector(".trim-editor")!.GetAttribute("data-cuts"));
        Assert.Equal("0:01 - 0:02", page.QuerySelector("[name=cuts]")!.TextContent);
        Assert.Equal("0.4", page.QuerySelector("[data-trim] progress")!.GetAttribute("value"));
        Assert.Equal(["· 1 cut", "· 2 cuts"], page.QuerySelectorAll(".versions p > span").Select(each => each.TextContent.Trim()));
        Assert.NotNull(page.QuerySelector("[data-trim] form[action$=untrim]"));
    }

    [Theory]
    [InlineData("0:30-0:40\r\n\r\n 5,5 – 7 ", """[{"start":30,"end":40},{"start":5.5,"end":7}]""")]
    [InlineData("", "[]")]
    [InlineData(ServedCuts, null)]
    public async Task Cuts_are_sent_only_if_they_were_changed(string text, string? expected)
    {
        using var response = await SaveCutsAsync(text, ServedCuts);
        Assert.Equal(expected, JsonNode.Parse(site.Asked.Single(asked => asked.Method == "PUT").Body)!["cuts"]?.ToJsonString());
    }

    [Theory]
    [InlineData("0:05", ServedCuts, HttpStatusCode.BadRequest, "is not a cut")]
    [InlineData("1 - 2\n0:09 - 0:08", ServedCuts, HttpStatusCode.BadRequest, "0:09 - 0:08")]
    [InlineData("1 - 2 - 3", ServedCuts, HttpStatusCode.BadRequest, "is not a cut")]
    [InlineData("1 - 2", "", HttpStatusCode.Conflict, "1:01:00.5")]
    public async Task Cuts_that_are_unreadable_or_were_also_changed_elsewhere_are_not_saved(
        string text,
        string was,
        HttpStatusCode status,
        string said
    )
    {
        using var response = await SaveCutsAsync(text, was);
        Assert.Equal(status, response.StatusCode);
        Assert.Contains(said, await response.Content.ReadAsStringAsync(Ct), StringComparison.Ordinal);
        Assert.DoesNotContain(site.Asked, asked => asked.Method == "PUT");
    }

    [Fact]
    public async Task The_arithmetic_of_the_editor_agrees_with_a_model()
    {
        var bundle = Path.Combine(Sources.NewFolder("editor"), "cuts.mjs");
        var esbuild = Repository.PathOf("VideoPlatform.Web/node_modules/.bin/esbuild");
        string[] options = ["--bundle", "--platform=node", "--format=esm", "--log-level=warning", $"--outfile={bundle}"];
        await Tool.CheckedAsync(esbuild, [Repository.PathOf("tests/Web.Tests/cuts.mjs"), .. options]);
        Assert.Equal("passed\n", await Tool.CheckedAsync("node", bundle, $"{RunOrder.NewRandom().Next(1, 1_000_000)}"));
    }

    [Theory]
    [InlineData(" 1:05,5 ", 65.5)]
    [InlineData("90", 90.0)]
    [InlineData("1:75", 135.0)]
    [InlineData("1h2m", 3720.0)]
    [InlineData("1M30,5s", 90.5)]
    [InlineData("", null)]
    [InlineData("1s2m", null)]
    [InlineData("1:", null)]
    [InlineData("-1", null)]
    [InlineData("NaN", null)]
    [InlineData("0:0:1:12", null)]
    public void Times_are_read_as_people_write_them(string text, double? seconds) => Assert.Equal(seconds, TimeText.SecondsOf(text));

    [Fact]
    public void Every_time_is_read_as_it_was_written()
    {
        var random = RunOrder.NewRandom();
        var times = Enumerable.Range(0, 1000).Select(_ => random.Next(12 * 3600_000) / 1000.0).Append(0);
        Assert.All(times, seconds => Assert.Equal(seconds, TimeText.SecondsOf(Timecode.Write(seconds))));
    }

    private Task<HttpResponseMessage> SaveCutsAsync(string text, string was)
    {
        site.Asked.Clear();
        site.Answer($"{Api}/versions", 200, $$"""{"versions":[{{WithCuts}}]}""");
        site.Answer($"{Api}/trim", 200, """{"versions":[]}""");
        return site.PostAsync($"/web/videos/{Fixtures.Id}/trim", "/upload", ("cuts", text), ("was.cuts", was));
    }
}
