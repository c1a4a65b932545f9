using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Objects;
using Microsoft.Playwright;
using Testing.Media;

namespace EndToEnd.Tests.Browser;

/// <summary>Jobs, dead letters and the admins' page in Chromium.</summary>
[Trait("Category", "Browser")]
public sealed class OperatorTests(Platform platform)
{
    /// <summary>A job fails because its source is missing. Once that is back, one click repeats it.</summary>
    [Theory]
    [InlineData(Device.Mouse)]
    [InlineData(Device.Keyboard)]
    public async Task A_dead_letter_says_what_failed_and_runs_again(Device device)
    {
        using var account = await Account.NewAsync(platform);
        var source = await Library.ShortClipAsync();
        var video = await account.Http.UploadAsync(source);
        await platform.EndsAsync(video, "READY");
        var objects = platform.Store.Get<ObjectStore>();
        await objects.DeleteAsync([ObjectKeys.Source(video)], Ct);
        await Task.WhenAll(Platform.Workers.Select(worker => platform.RestartAsync(worker))); // workers cache sources
        await account.PostAsync($"/api/v1/videos/{video}/transcode", new { });

        await using var visitor = await Visitor.OpenAsync(platform, account, device);
        var page = visitor.Page;
        await page.GotoAsync("/jobs");
        await Assertions.Expect(page.Locator("[data-state=failed]")).ToBeVisibleAsync(new() { Timeout = Visitor.WithinMilliseconds });
        await visitor.FollowAsync("Failed");
        await visitor.PressAsync(page.GetByRole(AriaRole.Link, new() { Name = "Error output" }));
        await Assertions.Expect(page.Locator("pre")).ToBeVisibleAsync();

        var path = await Sources.WriteAsync(source, "mp4");
        await objects.PutFileAsync(ObjectKeys.Source(video), path, "application/octet-stream", Ct);
        await visitor.PressAsync(page.GetByRole(AriaRole.Button, new() { Name = "again" }));
        await Assertions.Expect(page.GetByText("Nothing has failed")).ToBeVisibleAsync();
        await visitor.FollowAsync("Done");
        await Assertions.Expect(page.Locator("[data-state=completed]")).ToHaveCountAsync(2, new() { Timeout = Visitor.WithinMilliseconds });
        Assert.Empty(visitor.Errors);
    }

    [Theory]
    [InlineData(Device.Mouse)]
    [InlineData(Device.Keyboard)]
    public async Task An_admin_sees_the_platform_and_changes_a_quota(Device device)
    {
        using var account = await Account.NewAsync(platform);
        var email = (await account.GetAsync("/api/v1/auth/me")).GetProperty("email").GetString();
        await using var visitor = await Visitor.OpenAsync(platform, device: device);
        var page = visitor.Page;
        await visitor.SignInAsAdminAsync();
        await Assertions.Expect(page.Locator("[data-refresh=workers] [data-state]").First).ToBeVisibleAsync();
        await Assertions.Expect(page.Locator("[data-refresh=storage]")).ToContainTextAsync("storage-node-1");
        await Assertions.Expect(page.Locator("[data-chart]")).ToBeVisibleAsync(new() { Timeout = 20_000 }); // once the page was refreshed
        await visitor.FollowAsync("Users");
        var quota = page.GetByLabel($"Videos a day for {email}");
        await visitor.TypeAsync(quota, "5");
        await visitor.PressAsync(page.Locator("form", new() { Has = quota }).GetByRole(AriaRole.Button));
        await Assertions.Expect(page.GetByText("Saved.")).ToBeVisibleAsync();
        Assert.Equal(5, (await account.GetAsync("/api/v1/auth/me")).GetProperty("quota").GetInt32());
        Assert.Empty(visitor.Errors);
    }
}
