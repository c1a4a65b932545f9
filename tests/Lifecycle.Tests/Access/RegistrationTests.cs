using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using static Lifecycle.Tests.Access.AccessSteps;

namespace Lifecycle.Tests.Access;

public sealed class RegistrationTests(SharedStore shared) : IClassFixture<SharedStore>
{
    private const string Password = ApiHost.Password;

    [Theory]
    [InlineData("invite")]
    [InlineData("closed")]
    public async Task Strangers_can_neither_register_nor_upload_nor_learn_who_has_an_account(string mode)
    {
        var host = await HostAsync(mode); // with Access:OpenUpload
        await host.Http.ExpectAsync("POST auth/register", new { email = NewEmail(), Password }, "403 registration-closed");
        await host.Http.ExpectAsync("POST auth/register", new { email = ApiHost.AdminEmail, Password }, "403 registration-closed");
        using MultipartFormDataContent form = new() { { new ByteArrayContent([1]), "file", "a.mp4" } };
        using var upload = await host.Http.PostAsync("/upload", form, Ct);
        await upload.ProblemAsync(401, "unauthorized");
        Assert.Equal(mode, (await host.Http.ExpectAsync("GET auth/options", null, "200")).Field("registration"));
    }

    [Fact]
    public async Task An_invitation_creates_one_account_with_its_address_and_role()
    {
        var (host, email) = (await HostAsync(), NewEmail());
        using var admin = await host.AsAdminAsync();
        var token = await admin.InviteAsync(email, "viewer");
        Assert.Equal(email, (await host.Http.ExpectAsync("POST auth/link", new { token }, "200")).Field("email"));
        await host.Http.ExpectAsync("POST auth/join", new { token, password = "short" }, "400 invalid-field");

        var body = new
        {
            token,
            Password,
            email = NewEmail(),
            role = "admin",
        };
        var uses = await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => host.Http.TryAsync("POST auth/join", body)));

        Assert.Equal(["200", "404 unknown-link", "404 unknown-link"], uses.Select(use => use.Outcome).Order(StringComparer.Ordinal));
        var me = await host.MeAsync(uses.Single(use => use.Outcome == "200").Body);
        Assert.Equal((email, "viewer"), (me.Field("email"), me.Field("role")));
        await admin.ExpectAsync("POST invitations", new { email }, "409 email-taken");
    }

    [Theory]
    [InlineData("expired")]
    [InlineData("revoked")]
    [InlineData("replaced")]
    [InlineData("inviter demoted")]
    [InlineData("inviter suspended")]
    public async Task An_invitation_ends(string reason)
    {
        var (host, email) = (await HostAsync(), NewEmail());
        using var admin = await host.AsAdminAsync();
        var joined = await host.Http.ExpectAsync(
            "POST auth/join",
            new { token = await admin.InviteAsync(NewEmail(), "admin"), Password },
            "200"
        );
        using var inviter = host.Client(joined.Field("token"));
        var token = await inviter.InviteAsync(email);
        var listed = (await admin.ExpectAsync("GET invitations", null, "200"))
            .GetProperty("invitations")
            .EnumerateArray()
            .Single(each => each.Field("email") == email);
        Assert.False(listed.TryGetProperty("url", out _));
        Task ending = reason switch
        {
            "expired" => shared.Store.ExecuteAsync("update account_links set expires_at = now() where email = $1", email),
            "revoked" => admin.ExpectAsync($"DELETE invitations/{listed.Field("id")}", null, "204"),
            "replaced" => admin.InviteAsync(email.ToUpperInvariant()),
            "inviter demoted" => admin.ExpectAsync($"PATCH users/{joined.Field("user_id")}", new { role = "user" }, "200"),
            _ => admin.ExpectAsync($"PATCH users/{joined.Field("user_id")}", new { disabled = true }, "200"),
        };
        await ending;

        await host.Http.ExpectAsync("POST auth/join", new { token, Password }, "404 unknown-link");
    }

    [Fact]
    public async Task An_invitation_is_no_other_link_and_does_not_open_closed_registration()
    {
        var closed = await HostAsync("closed");
        using var admin = await (await HostAsync()).AsAdminAsync();
        var token = await admin.InviteAsync(NewEmail());
        await admin.ExpectAsync("POST auth/password-reset/confirm", new { token, Password }, "404 unknown-link");
        await admin.ExpectAsync("POST auth/email/confirm", new { token }, "404 unknown-link");
        await closed.Http.ExpectAsync("POST auth/join", new { token, Password }, "403 registration-closed");
        using var closedAdmin = await closed.AsAdminAsync();
        await closedAdmin.ExpectAsync("POST invitations", new { email = NewEmail() }, "403 registration-closed");
    }

    [Fact]
    public async Task With_domains_only_the_reader_of_a_mailbox_gets_its_address()
    {
        await using MailServer mail = new();
        await using var host = await ApiHost.StartAsync(
            shared.Store,
            [.. mail.Settings, ("Accounts:PublicUrl", "https://video.example"), ("Accounts:EmailDomains", "example.com, School.example")]
        );
        foreach (var other in (string[])["a@example.org", "a@myexample.com", "a@example.com.example.org", "a%example.org@example.com"])
        {
            await host.Http.ExpectAsync("POST auth/register", new { email = other, Password }, "403 registration-closed");
        }

        var stranger = new { email = NewEmail("school.example"), password = "what a stranger chose" };
        await host.Http.ExpectAsync("POST auth/register", stranger, "202");
        var login = await host.Http.ExpectAsync(
            "POST auth/join",
            new { token = TokenOf(await mail.LinkAsync(stranger.email)), Password },
            "200"
        );
        await host.Http.ExpectAsync("POST auth/login", stranger, "401 wrong-login");
        await host.Http.ExpectAsync("POST auth/register", stranger, "202"); // as if the account did not exist

        using var user = host.Client(login.Field("token"));
        var email = NewEmail();
        await user.ExpectAsync("PUT auth/email", new { email = "a@example.org", Password }, "403 registration-closed");
        await user.ExpectAsync("PUT auth/email", new { email, Password }, "202");
        Assert.Equal(stranger.email, (await host.MeAsync(login)).Field("email"));
        await host.Http.ExpectAsync("POST auth/email/confirm", new { token = TokenOf(await mail.LinkAsync(email)) }, "204");
        Assert.Equal(email, (await host.MeAsync(login)).Field("email"));
    }

    [Fact]
    public async Task An_open_deployment_warns_at_its_start()
    {
        using LogLines log = new();
        await using var host = await ApiHost.StartAsync(
            shared.Store,
            builder => builder.Logging.AddProvider(log),
            ("environment", "Production")
        );
        await Poll.UntilAsync(
            () => log.All.Any(line => line.StartsWith("Warning Registration is open", StringComparison.Ordinal)),
            Timely.Within(10),
            "the warning"
        );
    }

    [Theory]
    [InlineData("Accounts:EmailDomains", "example.com", "needs Mail:Host")]
    [InlineData("Accounts:PasswordLogin", "false", "needs Oidc:Authority")]
    public async Task Settings_that_would_lock_everyone_out_stop_the_start(string name, string value, string advice)
    {
        var refusal = await Assert.ThrowsAsync<OptionsValidationException>(() => ApiHost.StartAsync(shared.Store, (name, value)));
        Assert.Contains(advice, refusal.Message, StringComparison.Ordinal);
    }

    private Task<ApiHost> HostAsync(string mode = "invite") => shared.HostAsync(("Accounts:Registration", mode));
}
