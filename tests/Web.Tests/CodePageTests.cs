using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;

namespace Web.Tests;

/// <summary>The setup that a sign-in requires, in a browser without scripts.</summary>
public sealed class CodePageTests(Site site) : IClassFixture<Site>
{
    [Fact]
    public async Task A_required_setup_signs_in_shows_the_recovery_codes_once_and_leads_on()
    {
        using var browser = Browser();
        var setup = await ReachSetupAsync(browser);
        Assert.Equal("ABCD EFGH", setup.QuerySelector("[data-secret]")?.TextContent);

        var codes = await SubmitAsync(browser, setup, "/web/code/check", ("code", "123456"), ("keys", "on"));

        Assert.Equal("""{"challenge":"second","code":"123456","replace_keys":true}""", site.Asked.Last(IsLogin).Body);
        Assert.Equal("aaaa-bbbb", codes.QuerySelector(".recovery-codes")?.TextContent.Trim());
        Assert.Equal("Reset your password", (await SubmitAsync(browser, codes, "/web/code/done")).QuerySelector("h1")?.TextContent);
        Assert.DoesNotContain("aaaa-bbbb", await browser.GetStringAsync("/web/code", Ct), StringComparison.Ordinal);

        static bool IsLogin((string Method, string Path, string? Authorization, string Body) asked) =>
            asked.Path == "/api/v1/auth/totp/login";
    }

    [Fact]
    public async Task The_next_person_at_the_computer_cannot_finish_a_cancelled_setup()
    {
        using var browser = Browser();

        await SubmitAsync(browser, await ReachSetupAsync(browser), "/web/code/cancel");

        Assert.Contains("This step has expired", await browser.GetStringAsync("/web/code", Ct), StringComparison.Ordinal);
    }

    private static async Task<IHtmlDocument> SubmitAsync(
        HttpClient browser,
        IHtmlDocument page,
        string action,
        params (string, string)[] fields
    )
    {
        var token = page.QuerySelector($"form[action='{action}'] [name=__RequestVerificationToken]")!.GetAttribute("value")!;
        using FormUrlEncodedContent form = new(fields.Append(("__RequestVerificationToken", token)).ToDictionary());
        using var response = await browser.PostAsync(action, form, Ct);
        return new HtmlParser().ParseDocument(await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync(Ct));
    }

    private HttpClient Browser() => new(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = site.Http.BaseAddress };

    private async Task<IHtmlDocument> ReachSetupAsync(HttpClient browser)
    {
        site.Answer("/api/v1/auth/login", 403, """{"type":"urn:videoplatform:problem:second-factor-required","challenge":"first"}""");
        site.Answer(
            "/api/v1/auth/totp/enroll",
            200,
            """{"secret":"ABCDEFGH","uri":"otpauth://totp/a?secret=ABCDEFGH","challenge":"second"}"""
        );
        site.Answer("/api/v1/auth/totp/login", 200, $$"""{"token":"{{Site.Session}}","recovery_codes":["aaaa-bbbb"]}""");
        var page = new HtmlParser().ParseDocument(await browser.GetStringAsync("/sign-in", Ct));
        return await SubmitAsync(
            browser,
            page,
            "/web/sign-in",
            ("email", "ada@school.example"),
            ("password", "secret"),
            ("next", "/web/forgot")
        );
    }
}
