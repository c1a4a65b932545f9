using Lifecycle.Contracts.Branding;
using VideoPlatform.Web.Branding;

namespace Web.Tests;

public sealed class BrandingTests(Site site) : IClassFixture<Site>
{
    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Pages_show_a_change_as_text_and_keep_it_during_an_outage()
    {
        site.Answer("/api/v1/public/videos", 200, """{"videos":[]}""");
        Assert.DoesNotContain("Imprint", await OpenAsync("/"));

        site.Answer("/api/v1/site", 200, """{"name":"<i>A","front_page_text":"<i>B","imprint_url":"https://school.example/i"}""");
        var html = await Poll.UntilAsync(() => OpenAsync("/"), page => page.Contains("<title>&lt;i&gt;A"), Timely.Within(10), "the name");
        Assert.Contains("&lt;i&gt;B", html);
        Assert.DoesNotMatch("<i>|VideoPlatform", html);

        site.Answer("/api/v1/site", 503, "{}");
        site.Answer("/api/v1/public/videos", 503, "{}");
        var reads = site.SiteReads;
        html = await Poll.UntilAsync(() => OpenAsync("/"), _ => site.SiteReads > reads, Timely.Within(10), "a failed renewal");
        Assert.Matches("(?s)<title>Unavailable.*&lt;i&gt;A.*https://school.example/i", html);

        async Task<string> OpenAsync(string path) => (await site.OpenAsync(path, isSignedIn: false)).Html;
    }

    [Theory]
    [InlineData("light", "fff f6f7f9", "565d6b")]
    [InlineData("dark", "0f1116 171a21 1e222b 10152b", "a2a9b8")]
    public void Every_colour_gives_readable_shades(string theme, string backgrounds, string muted)
    {
        var random = RunOrder.NewRandom();
        for (var round = 0; round < 1000; round++)
        {
            var colour = round == 0 ? "#f5feae" : $"#{random.Next(1 << 24):x6}";
            var shades = Palette
                .StyleOf(colour)!
                .TrimEnd(';')
                .Split(';')
                .Select(each => each.Split(':'))
                .ToDictionary(each => each[0], each => each[1]);
            var pairs =
                from text in (string[])[shades[$"--{theme}-accent"], shades[$"--{theme}-accent-strong"], muted]
                from background in backgrounds.Split(' ').Append(shades[$"--{theme}-accent-soft"])
                select Rgb.Read(text)!.ContrastTo(Rgb.Read(background)!);
            Assert.True(pairs.Min() >= 4.5, colour);
        }
    }

    [Fact]
    public void Only_hexadecimal_colours_are_read()
    {
        var random = RunOrder.NewRandom();
        for (var round = 0; round < 10_000; round++)
        {
            var text = random.GetString("#0123456789abcDEF ;-x٣", random.Next(9));
            Assert.Equal(System.Text.RegularExpressions.Regex.IsMatch(text, "^#?(?:[0-9a-fA-F]{3}){1,2}$"), Rgb.Read(text) is not null);
        }

        Assert.Equal(8.59, Rgb.Read("00f")!.ContrastTo(Rgb.White), 0.01);
    }
}
