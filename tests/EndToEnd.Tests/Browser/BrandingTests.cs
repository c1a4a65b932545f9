using Microsoft.Playwright;
using Testing.Media;
using static Microsoft.Playwright.Assertions;

namespace EndToEnd.Tests.Browser;

[Trait("Category", "Browser")]
public sealed class BrandingTests(Platform platform) : IAsyncDisposable
{
    private const string Name = "Gesamtschule <Süd> am Alten Wasserturm";

    public async ValueTask DisposeAsync()
    {
        await platform.Store.ExecuteAsync(
            "update site set name = null, accent_color = null, front_page_text = null, imprint_url = null, logo = null"
        );
        await Poll.UntilAsync(
            () => platform.Http.GetStringAsync("/sign-in", Ct),
            page => !page.Contains("Imprint"),
            Timely.Within(10),
            "the default"
        );
    }

    [Theory]
    [InlineData(Device.Mouse)]
    [InlineData(Device.Keyboard)]
    public async Task An_admin_names_the_site_and_its_pages_and_embeds_follow(Device device)
    {
        var video = await platform.Http.UploadAsync(await Library.ShortClipAsync());
        await platform.EndsAsync(video, "READY");
        await using var admin = await Visitor.OpenAsync(platform, device: device);
        var page = admin.Page;
        await admin.SignInAsAdminAsync();
        await admin.FollowAsync("Name and look");
        await admin.TypeAsync(page.GetByLabel("Name of the site"), Name);
        await admin.TypeAsync(page.GetByLabel("Accent colour"), "#ffcc00");
        await admin.TypeAsync(page.GetByLabel("Text of the front page"), "Willkommen!\nHilfe: https://school.example/hilfe");
        await admin.TypeAsync(page.GetByLabel("Imprint"), "https://school.example/impressum");
        var logo = await Sources.ClipAsync("large-logo", "png", "smptebars=s=1200x800:r=1:d=1,noise=alls=30", "", "-update 1");
        await page.GetByLabel("Upload an image").SetInputFilesAsync(logo);
        await Expect(page.GetByAltText("The current logo")).ToBeVisibleAsync();
        await admin.PressAsync("Save");
        await Expect(page.GetByRole(AriaRole.Alert)).ToContainTextAsync("dark enough");
        await admin.TypeAsync(page.GetByLabel("Accent colour"), "#0b6e4f");
        await Expect(page.Locator(".site-preview strong")).ToHaveTextAsync(Name);
        await Expect(page.Locator(".site-preview b")).ToHaveCSSAsync("background-color", "rgb(11, 110, 79)");
        await admin.PressAsync("Save");
        await Expect(page.GetByText("Saved.")).ToBeVisibleAsync();
        await Poll.UntilAsync(
            () => platform.Http.GetStringAsync("/sign-in", Ct),
            html => html.Contains("#0b6e4f"),
            TimeSpan.FromSeconds(10),
            "the colour"
        );

        foreach (var path in (string[])["/", "/admin/site", $"/watch/{video}", $"/embed/{video}"])
        {
            await page.GotoAsync(path);
            await Expect(page.Locator(".brand")).ToHaveAccessibleNameAsync(Name);
            await Expect(page.Locator(".brand img")).ToHaveJSPropertyAsync("naturalHeight", 128);
            await page.Locator("footer").GetByText("Imprint").ClickAsync(new() { Trial = true });
            Assert.Empty(await Axe.FindingsAsync(page));
        }

        using var owner = await Account.NewAsync(platform);
        var lesson = await Engines.Lectures.UploadAsync(platform, owner);
        var course = await owner.PostAsync("/api/v1/playlists", new { title = "7b", video_ids = new[] { lesson } });
        var link = await owner.PostAsync("/api/v1/share-links", new { playlist_id = course.GetProperty("id") });
        await page.SetViewportSizeAsync(390, 220);
        await page.GotoAsync($"/embed/shared{new Uri($"{link.GetProperty("url")}").Fragment}");
        var list = await page.Locator(".embed-list").BoundingBoxAsync();
        Assert.True((await page.Locator("footer").BoundingBoxAsync())!.Y >= list!.Y + list.Height, "The site's links cover the lessons.");
        Assert.Empty(admin.Errors);
    }
}
