using System.Net;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace EndToEnd.Tests.Browser;

public sealed class SignInToContinueTests(Platform platform)
{
    [Fact]
    public async Task What_is_private_looks_like_what_does_not_exist_for_GET_and_HEAD()
    {
        using var owner = await Account.NewAsync(platform);
        var video = await PrivateVideoAsync(owner);
        var playlist = $"{(await owner.PostAsync("/api/v1/playlists", new { title = "7b", visibility = "private" })).GetProperty("id")}";
        var channel = $"{(await owner.PostAsync("/api/v1/channels", new { title = "7b", visibility = "private" })).GetProperty("id")}";
        foreach (var (page, id) in new[] { ("watch", video), ("playlists", playlist), ("live", channel) })
        {
            var unknown = id[..^4] + (id.EndsWith("2222", StringComparison.Ordinal) ? "3333" : "2222");
            var (status, html) = await OpenAsync(HttpMethod.Get, $"/{page}/{id}");
            Assert.Contains("<h1>Sign in to continue</h1>", html, StringComparison.Ordinal);
            Assert.Equal(
                (status, html.Replace(id, unknown, StringComparison.Ordinal)),
                await OpenAsync(HttpMethod.Get, $"/{page}/{unknown}")
            );
            Assert.Equal((HttpStatusCode.NotFound, ""), await OpenAsync(HttpMethod.Head, $"/{page}/{id}"));
        }

        foreach (var page in (string[])["/", "/sign-in", "/shared", "/docs/"])
        {
            Assert.Equal((page, HttpStatusCode.OK), (page, (await OpenAsync(HttpMethod.Head, page)).Status));
        }
    }

    [Fact]
    [Trait("Category", "Browser")]
    public async Task A_link_to_a_moment_of_a_private_video_leads_there_after_the_sign_in()
    {
        using var owner = await Account.NewAsync(platform);
        var (video, email) = (await PrivateVideoAsync(owner), (await owner.GetAsync("/api/v1/auth/me")).GetProperty("email"));
        await using var visitor = await Visitor.OpenAsync(platform);
        await visitor.Page.GotoAsync($"/watch/{video}?autoplay=0#t=5");
        Assert.Empty(await visitor.InspectAsync("sign-in-to-continue"));

        await visitor.PressAsync(visitor.Page.Locator("main").GetByRole(AriaRole.Link, new() { Name = "Sign in" }));
        await visitor.Page.ArrivesAsync("/sign-in");
        await Expect(visitor.Page.Locator("h1")).ToHaveTextAsync("Sign in to continue");
        await visitor.SignAsync("Sign in", $"{email}", Account.Password);

        await visitor.Page.ArrivesAsync($"/watch/{video}");
        Assert.EndsWith("?autoplay=0#t=5", visitor.Page.Url, StringComparison.Ordinal);
        await visitor.VideoAsync("video.currentTime >= 5");
    }

    private async Task<string> PrivateVideoAsync(Account owner)
    {
        var video = await owner.Http.UploadAsync(await Library.ShortClipAsync());
        await platform.EndsAsync(video, "READY");
        await Engines.Lectures.MakePrivateAsync(owner, video);
        return $"{video}";
    }

    private async Task<(HttpStatusCode Status, string Html)> OpenAsync(HttpMethod method, string path)
    {
        using var response = await platform.Http.SendAsync(method, path);
        return (response.StatusCode, await response.Content.ReadAsStringAsync(Ct));
    }
}
