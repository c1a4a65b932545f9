using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace EndToEnd.Tests.Browser;

[Trait("Category", "Browser")]
public sealed class WebhookPageTests(Platform platform)
{
    [Fact]
    public async Task An_owner_creates_tests_inspects_and_replays_a_webhook()
    {
        await using var receiver = await WebhookReceiver.StartAsync(Ct);
        using var account = await Account.NewAsync(platform);
        await using var owner = await Visitor.OpenAsync(platform, account);
        var page = owner.Page;
        await page.GotoAsync("/webhooks");
        await page.GetByText("No webhooks yet").WaitForAsync();
        await owner.PressAsync("New webhook");
        await owner.TypeAsync(page.GetByLabel("Address"), receiver.Url());
        await owner.PressAsync("Create the webhook");
        await page.Locator("#keep[open]").WaitForAsync();
        await page.Keyboard.PressAsync("Escape");
        await owner.FollowAsync(receiver.Url());

        await owner.PressAsync("Send a test");
        await page.WaitForURLAsync(url => url.Contains("delivery="));
        await page.EvaluateAsync("window.isOld = true");
        await owner.PressAsync("Send again");
        await page.WaitForFunctionAsync("() => !window.isOld && document.readyState === 'complete'");
        var received = await receiver.WaitAsync(2);
        Assert.Equal(received[0].Text, received[1].Text);
        await Expect(page.Locator("[data-key=delivery]")).ToContainTextAsync("Delivered", new() { Timeout = Visitor.WithinMilliseconds });
        await Expect(page.GetByRole(AriaRole.Heading, new() { Level = 2, Name = received[0].Event })).ToBeVisibleAsync();
        Assert.Empty(await Axe.FindingsAsync(page));
        Assert.Empty(owner.Errors);
    }
}
