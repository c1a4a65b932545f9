using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace EndToEnd.Tests.Browser;

/// <summary>The second factor in Chromium. zbarimg reads the QR code, and oathtool makes the codes.</summary>
[Trait("Category", "Browser")]
public sealed class SecondFactorTests(Platform platform)
{
    [Fact]
    public async Task An_app_is_set_up_used_lost_and_reset_on_the_server()
    {
        var email = Account.NewEmail();
        await using var person = await Visitor.OpenAsync(platform, device: Device.Keyboard);
        var page = person.Page;
        await page.GotoAsync("/sign-up");
        await person.SignAsync("Create an account", email, Account.Password);
        await page.ArrivesAsync("/upload");
        await page.GotoAsync("/account");
        await person.PressAsync("Set up an authenticator app");
        await person.TypeAsync(page.Locator("dialog[open]").GetByLabel("Your password"), Account.Password);
        await page.Keyboard.PressAsync("Enter");
        var secret = await ScanAsync(page.GetByRole(AriaRole.Img, new() { Name = "QR code for the app" }));
        Assert.Empty(await person.InspectAsync("second-factor-setup"));
        await EnterAsync(await CodeAsync(secret, "now"));
        await Expect(page.Locator(".recovery-codes li")).ToHaveCountAsync(10);
        var recovery = await page.Locator(".recovery-codes li").First.InnerTextAsync();
        Assert.Empty(await person.InspectAsync("second-factor-codes"));
        await person.PressAsync("I have saved them");
        await Expect(page.GetByText("10 recovery codes are left.")).ToBeVisibleAsync();
        Assert.Empty(await person.InspectAsync("second-factor-account"));

        var code = await CodeAsync(secret, "30 seconds");
        await SignInAsync();
        await EnterAsync(code);
        await Expect(page.GetByText("10 recovery codes are left.")).ToBeVisibleAsync();

        await SignInAsync();
        await EnterAsync(code);
        await Expect(page.GetByRole(AriaRole.Alert)).ToContainTextAsync("already used");
        Assert.Empty(await person.InspectAsync("second-factor-sign-in"));
        await page.GetByLabel("Code from the app").ClearAsync();
        await EnterAsync(recovery);
        await Expect(page.GetByText("9 recovery codes are left.")).ToBeVisibleAsync();

        await page.GotoAsync(await ResetAsync());
        await Expect(page.GetByLabel("Email")).ToHaveValueAsync(email);
        await Expect(page.GetByLabel("Code from the app")).ToBeVisibleAsync();
        await ResetAsync("--second-factor");
        await SignInAsync();
        await Expect(page.GetByRole(AriaRole.Button, new() { Name = "Set up an authenticator app" })).ToBeVisibleAsync();

        async Task SignInAsync()
        {
            await page.Context.ClearCookiesAsync();
            await page.GotoAsync("/account");
            await person.SignAsync("Sign in", email, Account.Password);
        }

        async Task EnterAsync(string text)
        {
            await Expect(page.GetByLabel("Code from the app")).ToBeVisibleAsync();
            await person.TypeAsync(page.GetByLabel("Code from the app"), text);
            await page.Keyboard.PressAsync("Enter");
        }

        Task<string> ResetAsync(params string[] flags) =>
            RunAsync(Repository.PathOf("scripts/reset-password"), [email, .. flags, "--state", platform.StateFolder]);
    }

    private async Task<string> ScanAsync(ILocator picture)
    {
        var path = Path.Combine(platform.Scratch, $"{Guid.NewGuid():N}.png");
        await picture.ScreenshotAsync(new() { Path = path });
        Uri scanned = new(await RunAsync("zbarimg", ["--quiet", "--raw", "--nodbus", path]));
        Assert.Equal(("otpauth", "totp"), (scanned.Scheme, scanned.Host));
        return System.Web.HttpUtility.ParseQueryString(scanned.Query)["secret"]!;
    }

    private Task<string> CodeAsync(string secret, string time) => RunAsync("oathtool", ["--totp", "--base32", "--now", time, secret]);

    private async Task<string> RunAsync(string program, string[] arguments) =>
        (await Scripts.RunAsync(platform.Scratch, program, arguments)).Trim();
}
