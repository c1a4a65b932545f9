using System.Net;
using System.Reflection;
using AngleSharp.Html.Parser;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Components;

namespace Web.Tests;

public sealed class NavigationTests(Site site) : IClassFixture<Site>
{
    private const string Reports = "/api/v1/reports";
    private const string Page = $"/watch/{Fixtures.Id}/report";

    [Theory]
    [InlineData("/library/captions", "/api/v1/captions/needed", """{"videos":[]}""")]
    [InlineData("/trash", "/api/v1/trash", """{"entries":[],"days":30}""")]
    public async Task A_tab_of_the_library_leads_to_all_others(string page, string asked, string empty)
    {
        site.Answer("/api/v1/auth/me", 200, Fixtures.Me);
        site.Answer(asked, 200, empty);

        using var document = new HtmlParser().ParseDocument((await site.OpenAsync(page)).Html);

        var tabs = document.QuerySelectorAll(".tabs a").Select(link => link.GetAttribute("href"));
        Assert.Equal(["/library", "/library?scope=shared", "/library/captions", "/trash"], tabs);
        Assert.Equal(page, Assert.Single(document.QuerySelectorAll(".tabs [aria-current]")).GetAttribute("href"));
    }

    [Theory]
    [InlineData("viewer", false, false)]
    [InlineData("user", true, false)]
    [InlineData("admin", true, true)]
    public async Task The_header_offers_what_the_role_can_use(string role, bool hasJobs, bool administers)
    {
        var header = await HeaderAsync(role, Page);
        var main = header.Split("</nav>")[0];
        Assert.Matches("(?s)>Home<.*\"/courses\".*\"/groups\"", main);
        Assert.DoesNotContain("\"/jobs\"", main);
        Assert.Equal(hasJobs, header.Contains("\"/jobs\""));
        Assert.Equal(administers, header.Contains("\"/admin/"));
    }

    [Fact]
    public async Task A_page_of_the_administration_leads_to_all_others()
    {
        site.Answer("/api/v1/auth/me", 200, Fixtures.Me.Replace("\"user\"", "\"admin\""));
        site.Answer("/api/v1/audit", 200, """{"entries":[]}""");
        var sidebar = (await site.OpenAsync("/admin/audit")).Html.Split("class=\"sidebar\"")[1].Split("</nav>")[0];
        var pages = typeof(VideoPlatform.Web.WebClient)
            .Assembly.GetTypes()
            .Where(type => type.GetCustomAttribute<AuthorizeAttribute>()?.Roles == "admin")
            .ToList();
        var paths = pages.Select(page => page.GetCustomAttribute<RouteAttribute>()!.Template);
        // The list of users leads to the pages below it.
        Assert.All(paths.Where(path => !path.StartsWith("/users/", StringComparison.Ordinal)), path =>
            Assert.Contains($"href=\"{path}\"", sidebar)
        );
        Assert.Equal(
            "AdminLayout",
            Assert.Single(pages.Select(page => page.GetCustomAttribute<LayoutAttribute>()?.LayoutType.Name).Distinct())
        );
    }

    [Theory]
    [InlineData(2, "2 open reports")]
    [InlineData(10, "More than 9 open reports")]
    public async Task Only_admins_see_the_open_reports_and_few_pages_ask_for_them(int count, string badge)
    {
        site.Answer(Reports, 200, $$"""{"reports":[{{string.Join(',', Enumerable.Repeat("""{"video_status":"ready"}""", count))}}]}""");
        Assert.Contains(badge, await HeaderAsync("admin", "/admin/reports"));

        site.Answer(Reports, 503, "{}");
        site.Asked.Clear();
        for (var page = 0; page < 5; page++)
        {
            Assert.Contains(badge, await HeaderAsync("admin", Page));
        }

        Assert.DoesNotContain("open report", await HeaderAsync("user", Page));
        Assert.InRange(site.Asked.Count(asked => asked.Path == Reports), 0, 1);

        site.Answer(Reports, 200, """{"reports":[]}""");
        Assert.DoesNotContain("open report", await HeaderAsync("admin", "/admin/reports"));
    }

    private async Task<string> HeaderAsync(string role, string page)
    {
        site.Answer("/api/v1/auth/me", 200, Fixtures.Me.Replace("\"user\"", $"\"{role}\""));
        var (status, html, _) = await site.OpenAsync(page);
        Assert.Equal(HttpStatusCode.OK, status);
        return html.Split("</header>")[0];
    }
}
