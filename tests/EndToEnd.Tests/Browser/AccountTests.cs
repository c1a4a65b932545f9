using Microsoft.Playwright;

namespace EndToEnd.Tests.Browser;

/// <summary>Accounts in Chromium.</summary>
[Trait("Category", "Browser")]
public sealed class AccountTests(Platform platform)
{
    [Fact]
    public async Task The_password_is_changed_and_the_account_deleted_in_dialogs_by_keyboard()
    {
        const string Password = "a second long password";
        using var account = await Account.NewAsync(platform);
        await using var visitor = await Visitor.OpenAsync(platform, account, Device.Keyboard);
        var dialog = visitor.Page.Locator("dialog[open]");
        await visitor.Page.GotoAsync("/account");
        await Assertions.Expect(visitor.Page.Locator("[type=password]:visible")).ToHaveCountAsync(0);

        await visitor.PressAsync("Change the password");
        await visitor.TypeAsync(dialog.GetByLabel("Current password"), Account.Password);
        await visitor.TypeAsync(dialog.GetByLabel("New password"), Password);
        await visitor.Page.Keyboard.PressAsync("Enter");
        await Assertions.Expect(visitor.Page.GetByText("The password has changed.")).ToBeVisibleAsync();

        await visitor.Page.ReloadAsync();
        await visitor.PressAsync("Delete the account");
        await visitor.TypeAsync(dialog.GetByLabel("Your password"), Password);
        await visitor.PressAsync("Delete my account");
        await visitor.Page.ArrivesAsync("/");
        await Assertions.Expect(visitor.Page.Locator("header").GetByText("Sign in")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task On_a_phone_the_admins_sidebar_is_one_row_that_shows_the_current_page()
    {
        await using var admin = await Visitor.OpenAsync(platform);
        await admin.SignInAsAdminAsync();
        await admin.Page.SetViewportSizeAsync(390, 780);

        await admin.Page.GotoAsync("/admin/audit");

        await Assertions.Expect(admin.Page.Locator(".sidebar [aria-current]")).ToBeInViewportAsync(new() { Ratio = 1 });
        Assert.InRange((await admin.Page.Locator(".sidebar").BoundingBoxAsync())!.Height, 24, 60);
    }

    [Theory]
    [InlineData(Device.Mouse)]
    [InlineData(Device.Keyboard)]
    public async Task A_visitor_signs_up_out_and_in_and_makes_and_revokes_a_key(Device device)
    {
        var email = Account.NewEmail();
        await using var visitor = await Visitor.OpenAsync(platform, device: device);
        var page = visitor.Page;
        await page.GotoAsync("/sign-up");
        await Assertions.Expect(page.GetByLabel("Email")).ToBeFocusedAsync();
        await visitor.SignAsync("Create an account", email, Account.Password);
        await visitor.PressAsync($"Account of {email}");
        await visitor.FollowAsync("Account");
        await page.ArrivesAsync("/account");
        await visitor.PressAsync("Sign out");
        await page.ArrivesAsync("/");
        await page.GotoAsync("/account"); // leads to the sign-in and back
        await Assertions.Expect(page.GetByLabel("Email")).ToBeFocusedAsync();
        await visitor.SignAsync("Sign in", email, Account.Password);
        await page.ArrivesAsync("/account");

        await visitor.FollowAsync("Keys and webhooks");
        await page.ArrivesAsync("/developers");
        await visitor.TypeAsync(page.Locator("#keys [name=name]"), "script");
        await visitor.PressAsync(page.Locator("[action='/web/account/keys'] button"));
        await Assertions.Expect(page.Locator("#keep")).ToBeVisibleAsync();
        var key = await page.Locator("#keep textarea").InputValueAsync();
        Assert.Equal(200, await StatusWithAsync(key));
        await visitor.PressAsync("Close");
        await visitor.PressAsync("Revoke script");
        await visitor.ConfirmAsync();
        await Assertions.Expect(page.GetByText("The key no longer works.")).ToBeVisibleAsync();
        await Poll.UntilAsync(async () => await StatusWithAsync(key) == 401, Library.EndsWithin, "the refusal of a revoked key");
        Assert.Empty(visitor.Errors);

        async Task<int> StatusWithAsync(string apiKey)
        {
            using var client = platform.Client("gateway");
            client.DefaultRequestHeaders.Add("X-API-Key", apiKey);
            using var answer = await client.GetAsync("/api/v1/auth/me", Ct);
            return (int)answer.StatusCode;
        }
    }
}
