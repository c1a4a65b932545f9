using Microsoft.Playwright;

namespace EndToEnd.Tests.Browser;

[Trait("Category", "Browser")]
public sealed class CaptionReviewTests(Platform platform)
{
    [Theory]
    [InlineData(Device.Mouse)]
    [InlineData(Device.Keyboard)]
    public async Task An_owner_goes_from_the_list_to_review_captions_and_adds_descriptions(Device device)
    {
        using var account = await Account.NewAsync(platform);
        var video = await account.Http.UploadAsync(await Library.ShortClipAsync());
        var cue = "00:00:01,000 --> 00:00:02,000\nA cell\n"u8.ToArray();
        using ByteArrayContent file = new(cue);
        using var stored = await account.Http.PutAsync($"/api/v1/videos/{video}/captions/en?automatic=true", file, Ct);
        await platform.EndsAsync(video, "READY");
        await using var visitor = await Visitor.OpenAsync(platform, account, device);
        var page = visitor.Page;

        await page.GotoAsync("/library/captions");
        await page.GetByText("Automatic captions, not reviewed").WaitForAsync();
        Assert.Empty(await Axe.FindingsAsync(page));
        await visitor.PressAsync(page.Locator("#entries .name"));
        await visitor.PressAsync("Actions for English (automatic)");
        await visitor.PressAsync("Mark as reviewed: English (automatic)");
        await page.GetByLabel("Edit captions (English)", new() { Exact = true }).WaitForAsync();

        FilePayload chosen = new()
        {
            Name = "talk.srt",
            MimeType = "text/plain",
            Buffer = cue,
        };
        await visitor.PressAsync("Add descriptions");
        await page.GetByLabel("File with descriptions").SetInputFilesAsync(chosen);
        await page.GetByLabel("Language of the descriptions").SelectOptionAsync("en");
        await visitor.PressAsync("Add");
        await page.GetByRole(AriaRole.Switch, new() { Name = "Spoken descriptions" }).WaitForAsync();
        Assert.Empty(await Axe.FindingsAsync(page));
        await visitor.FollowAsync("Edit English (descriptions)");
        await visitor.TypeAsync(page.Locator("caption-editor textarea"), "A nucleus");
        await visitor.PressAsync("Save");
        await Poll.UntilAsync(
            () => account.Http.GetStringAsync($"/api/v1/videos/{video}/captions/en-x-describe", Ct),
            track => track.Contains("A nucleus", StringComparison.Ordinal),
            Timely.Within(10),
            "the correction"
        );

        await page.GotoAsync("/library/captions");
        await page.GetByText("No video needs captions").WaitForAsync();
        Assert.Empty(await Axe.FindingsAsync(page));
    }
}
