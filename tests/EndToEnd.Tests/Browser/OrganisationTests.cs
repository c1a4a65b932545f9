using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace EndToEnd.Tests.Browser;

[Trait("Category", "Browser")]
public sealed class OrganisationTests(Platform platform, Organisation organisation) : IClassFixture<Organisation>
{
    private const string Password = "the first of two passwords";
    private const string Provider = "Continue with School login";

    private readonly string _name = $"{Guid.NewGuid():N}"[..12];

    private string Email => $"{_name}@example.com";

    [Theory]
    [InlineData(Device.Mouse)]
    [InlineData(Device.Keyboard)]
    public async Task A_person_is_invited_joins_resets_the_password_by_mail_and_is_suspended(Device device)
    {
        await using var admin = await Visitor.OpenAsync(platform, device: device);
        await using var person = await Visitor.OpenAsync(platform, device: device);
        var page = person.Page;
        await page.GotoAsync("/sign-up");
        await Expect(page.GetByText("You need an invitation.")).ToBeVisibleAsync();
        await admin.SignInAsAdminAsync();
        await admin.Page.GotoAsync("/users?tab=invitations");
        await admin.PressAsync("Invite people");
        await admin.TypeAsync(admin.Page.GetByLabel("Email"), Email);
        await admin.PressAsync("Invite");
        await admin.PressAsync(admin.Page.Locator("#keep").GetByRole(AriaRole.Button, new() { Name = "Close", Exact = true }));
        await Expect(admin.Page.Locator("tr", new() { HasText = Email })).ToBeVisibleAsync();

        var invitation = await organisation.Mail.LinkAsync(Email);
        await ChoosePasswordAsync(person, invitation, "Create your account", Password);
        await page.Context.ClearCookiesAsync();
        await page.GotoAsync(invitation);
        await Expect(page.GetByRole(AriaRole.Alert)).ToContainTextAsync("already used");

        await page.GotoAsync("/jobs?status=dead");
        await person.FollowAsync("Forgot your password?");
        await Expect(page.Locator("h1")).ToHaveTextAsync("Reset your password");
        await person.TypeAsync(page.GetByLabel("Email"), Email);
        await person.PressAsync("Send a link");
        await Expect(page.Locator("h1")).ToHaveTextAsync("Check your mail");
        await ChoosePasswordAsync(person, await organisation.Mail.LinkAsync(Email), "Set a new password", "the second password");
        Assert.EndsWith("/jobs?status=dead", page.Url, StringComparison.Ordinal);

        await admin.Page.GotoAsync($"/users?q={_name}");
        await admin.PressAsync($"Actions for {Email}");
        await admin.PressAsync("Suspend");
        await admin.ConfirmAsync();
        await Expect(admin.Page.Locator("td .chip")).ToHaveTextAsync("Suspended");
        await page.ReloadAsync();
        await person.SignAsync("Sign in", Email, "the second password");
        await Expect(page.GetByRole(AriaRole.Alert)).ToContainTextAsync("suspended");
        await admin.PressAsync($"Actions for {Email}");
        await admin.FollowAsync("Delete");
        await admin.PressAsync("Delete");
        await Expect(admin.Page.GetByText("The account was deleted.")).ToBeVisibleAsync();
        await admin.Page.GotoAsync($"/users?q={_name}");
        await Expect(admin.Page.GetByText("Nothing found")).ToBeVisibleAsync();
        Assert.Empty(admin.Errors.Concat(person.Errors));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_provider_signs_in_a_new_person(bool isInvited)
    {
        await using var person = await Visitor.OpenAsync(platform);
        await person.Page.GotoAsync(isInvited ? await InviteAsync() : "/sign-in");
        await Expect(person.Page.GetByLabel("Email")).ToBeVisibleAsync(); // once an invitation has been checked
        await person.PressAsync(person.Page.GetByText(Provider));
        await AllowAsync(person, isInvited ? $"other{_name}" : _name);
        await person.Page.ArrivesAsync("/library");
        await person.Page.GotoAsync("/account");
        await Expect(person.Page.Locator(".heading h1 + span")).ToHaveTextAsync(Email);
        await Expect(person.Page.Locator("[type=password]")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task The_provider_returns_to_the_link_that_needed_an_account_also_after_a_failure()
    {
        var link = $"/watch/{Guid.NewGuid()}?list=a%26b#t=5";
        await using var person = await Visitor.OpenAsync(platform);
        await person.Page.GotoAsync(link);
        await person.PressAsync(person.Page.Locator("main .button").First);
        await person.FollowAsync(Provider);
        await person.Page.GetByLabel("Name at the provider").WaitForAsync();
        await person.Page.Context.ClearCookiesAsync(new() { NameRegex = new("^.AspNetCore.Correlation") });
        await AllowAsync(person, _name);
        await Expect(person.Page.Locator(".toast")).ToContainTextAsync("Single sign-on failed");

        await person.FollowAsync(Provider); // the provider knows the person now

        await Expect(person.Page.Locator("h1")).ToHaveTextAsync("Not found");
        Assert.EndsWith(link, person.Page.Url, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_existing_account_is_reached_by_the_provider_only_after_its_owner_has_connected_it()
    {
        await platform.Http.PostForJsonAsync("/api/v1/auth/join", new { token = (await InviteAsync()).Split('#')[1], Password });
        await using var person = await Visitor.OpenAsync(platform);
        await person.Page.GotoAsync("/web/sso");
        await AllowAsync(person, _name);
        await Expect(person.Page.Locator(".toast")).ToContainTextAsync("An account has this address.");

        await person.Page.GotoAsync("/account");
        await person.SignAsync("Sign in", Email, Password);
        await person.PressAsync("Connect");
        await Expect(person.Page.GetByText("Connected", new() { Exact = true })).ToBeVisibleAsync();
        await person.PressAsync("Sign out");
        await person.PressAsync(person.Page.Locator("header a.button"));
        await person.FollowAsync(Provider);
        await Expect(person.Page.GetByLabel($"Account of {Email}")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task The_server_s_script_prints_a_link_that_signs_in()
    {
        await platform.Http.PostForJsonAsync("/api/v1/auth/join", new { token = (await InviteAsync()).Split('#')[1], Password });
        var link = await Scripts.RunAsync(
            platform.Scratch,
            Repository.PathOf("scripts/reset-password"),
            [Email, "--state", platform.StateFolder]
        );
        await using var person = await Visitor.OpenAsync(platform);
        await ChoosePasswordAsync(person, link.Trim(), "Set a new password", "the second password");
    }

    private static async Task AllowAsync(Visitor person, string name)
    {
        await person.TypeAsync(person.Page.GetByLabel("Name at the provider"), name);
        await person.PressAsync("Allow");
    }

    private async Task<string> InviteAsync() =>
        $"{(await platform.Admin.PostForJsonAsync("/api/v1/invitations", new { Email })).GetProperty("url")}";

    private async Task ChoosePasswordAsync(Visitor person, string link, string button, string password)
    {
        await person.Page.GotoAsync(link);
        await Expect(person.Page.GetByLabel("Email")).ToHaveValueAsync(Email);
        await person.TypeAsync(person.Page.GetByLabel("New password"), password);
        await person.PressAsync(button);
        await Expect(person.Page.GetByLabel($"Account of {Email}")).ToBeVisibleAsync();
    }
}
