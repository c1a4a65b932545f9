using Lifecycle.Contracts.Media;
using VideoPlatform.Web.Components;

namespace Web.Tests;

public sealed class EditTabTests(Site site) : IClassFixture<Site>
{
    private const string Page = $"/videos/{Fixtures.Id}?tab=edit";
    private const string Api = $"/api/v1/videos/{Fixtures.Id}";
    private const string Current = """{"version":2,"status":"current","start":65.25,"source_duration":3700}""";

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
}
