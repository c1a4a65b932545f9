using EndToEnd.Tests.Live;
using Microsoft.Playwright;

namespace EndToEnd.Tests.Browser;

/// <summary>Broadcasts Chromium's simulated camera and screen by WHIP.</summary>
[Trait("Category", "Browser")]
[Trait("Category", "MediaMtx")]
public sealed class GoLiveTests(Platform platform)
{
    [Fact]
    public async Task Camera_and_screen_are_shown_and_recorded_beside_a_restream_target_that_refuses()
    {
        using var account = await Account.NewAsync(platform);
        await using var owner = await Visitor.OpenAsync(platform, account);
        var (stream, page) = (await TestStream.ProvisionedAsync(platform, account), owner.Page);
        await page.GotoAsync($"/live/{stream.Id}");
        await owner.PressAsync("Camera");
        await owner.PressAsync("Go live");
        await ShowsAsync(".studio", "You are live.");
        await owner.VideoAsync("!video.paused && video.currentTime > 1");
        await ShowsAsync("[data-refresh=state]", "Opus");
        await owner.VideoAsync("video.currentTime > 10");
        var health = await RealEncoders.HealthAsync(stream);
        TestContext.Current.SendDiagnosticMessage($"{health}");
        // A busy machine's camera drops frames.
        Assert.True(health.GetProperty("passthrough").GetBoolean() || $"{health}".Contains("0.15 s apart"), $"{health}");

        await owner.PressAsync("Screen");
        await page.WaitForFunctionAsync(
            "() => document.querySelector('.studio video').srcObject.getTracks()[0].getSettings().displaySurface"
        );
        await owner.PressAsync(page.GetByText("Add a target"));
        await owner.TypeAsync(page.GetByLabel("Target's address"), TestStream.IngestUrl(platform, ""));
        await owner.TypeAsync(page.GetByLabel("Target's key"), "unknown?key=wrong");
        await owner.PressAsync("Add the target");
        await ShowsAsync(".restreams", "NetStream.Publish.Denied");
        await ShowsAsync(".restreams", "The audio is not AAC");
        await ShowsAsync(".studio", "You are live.");

        await owner.PressAsync("Stop");
        await stream.RecordedAsync();
        Assert.Empty(owner.Errors);

        Task ShowsAsync(string part, string text) =>
            Assertions.Expect(page.Locator(part)).ToContainTextAsync(text, new() { Timeout = Visitor.WithinMilliseconds });
    }
}
