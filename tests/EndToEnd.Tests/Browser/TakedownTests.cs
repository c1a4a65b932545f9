using System.Net;
using System.Net.Http.Json;
using Microsoft.Playwright;

namespace EndToEnd.Tests.Browser;

/// <summary>An internal video from its first viewer to its takedown, in Chromium.</summary>
[Trait("Category", "Browser")]
public sealed class TakedownTests(Platform platform)
{
    [Theory]
    [InlineData(Device.Mouse)]
    [InlineData(Device.Keyboard)]
    public async Task A_member_plays_and_reports_a_video_and_its_owner_cannot_undo_the_takedown(Device device)
    {
        using var account = await Account.NewAsync(platform);
        using var colleague = await Account.NewAsync(platform);
        var video = await account.Http.UploadAsync(await Library.ShortClipAsync());
        using var changed = await account.Http.PatchAsJsonAsync($"/api/v1/videos/{video}", new { visibility = "internal" }, Ct);
        await Poll.UntilAsync(
            () => account.GetAsync($"/api/v1/videos/{video}"),
            found => found.GetProperty("status").GetString() == "ready",
            Timely.Within(120),
            "a ready video"
        );

        await using var member = await Visitor.OpenAsync(platform, colleague, device);
        member.Page.SetDefaultTimeout(Visitor.WithinMilliseconds);
        var segment = await member.Page.RunAndWaitForRequestAsync(
            async () =>
            {
                await member.Page.GotoAsync($"/watch/{video}");
                await member.PlayAsync();
            },
            request => request.Url.Contains("/segment/", StringComparison.Ordinal)
        );
        var oEmbed = $"/oembed?url={platform.Http.BaseAddress}watch/{video}";
        foreach (var path in (string[])[segment.Url.Split('?')[0], $"/stream/{video}/poster", $"/watch/{video}", $"/embed/{video}", oEmbed])
        {
            Assert.Equal((path, HttpStatusCode.NotFound), (path, await StatusAsync(path)));
        }

        await member.PressAsync("More actions");
        await member.FollowAsync("Report");
        await member.TypeAsync(member.Page.GetByLabel("What is wrong with it?"), "It shows a password.");
        await member.PressAsync("Send the report");
        await Assertions.Expect(member.Page.GetByText("The admins have your report.")).ToBeVisibleAsync();

        await using var admin = await Visitor.OpenAsync(platform, device: device);
        await admin.SignInAsAdminAsync();
        await admin.Page.GotoAsync("/admin/reports");
        var report = admin.Page.Locator($"li:has(a[href='/videos/{video}'])");
        await Assertions.Expect(report).ToContainTextAsync("It shows a password.");
        await admin.PressAsync(report.Locator("[command=show-modal]"));
        await admin.TypeAsync(report.GetByLabel("Reason"), "Confidential.");
        await admin.PressAsync(report.Locator("button.danger"));
        await Assertions.Expect(report).ToHaveCountAsync(0);
        await Poll.UntilAsync(() => StatusAsync(segment.Url), status => status == HttpStatusCode.NotFound, Timely.Within(60), "no segment");

        await using var owner = await Visitor.OpenAsync(platform, account, device);
        using var refused = await account.Http.PostAsync($"/api/v1/videos/{video}/restore", null, Ct);
        Assert.Contains("Only an admin can restore this video.", await refused.Content.ReadAsStringAsync(Ct), StringComparison.Ordinal);
        await owner.Page.GotoAsync($"/library?deleted={video}");
        await Assertions.Expect(owner.Page.GetByRole(AriaRole.Button, new() { Name = "Undo" })).ToHaveCountAsync(0);
        await owner.FollowAsync("See why");
        await Assertions.Expect(owner.Page.Locator(".card")).ToContainTextAsync("Taken down: Confidential.");
        Assert.Empty(member.Errors.Concat(admin.Errors).Concat(owner.Errors));
    }

    private async Task<HttpStatusCode> StatusAsync(string address)
    {
        using var response = await platform.Http.GetAsync(address, Ct);
        return response.StatusCode;
    }
}
