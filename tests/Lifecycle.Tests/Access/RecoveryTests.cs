using Microsoft.Extensions.Logging;
using VideoPlatform.Data;
using VideoPlatform.Management.Accounts;
using VideoPlatform.Management.Mail;
using static Lifecycle.Tests.Access.AccessSteps;

namespace Lifecycle.Tests.Access;

public sealed class RecoveryTests(SharedStore shared) : IClassFixture<SharedStore>
{
    private const string Password = "a password after the reset";
    private const string Confirm = "POST auth/password-reset/confirm";

    private static readonly (string, string) _publicUrl = ("Accounts:PublicUrl", "https://video.example/");

    [Fact]
    public async Task A_mailed_link_survives_a_refusal_works_once_ends_other_logins_and_is_stored_nowhere()
    {
        using LogLines log = new();
        await using MailServer mail = new() { Defers = true };
        await using var host = await ApiHost.StartAsync(
            shared.Store,
            builder => builder.Logging.AddProvider(log),
            [.. mail.Settings, _publicUrl]
        );
        var (id, email, _) = await host.SignUpAsync(Ct);
        using var earlier = host.Client((await host.LoginAsync(email, Ct)).Token);
        host.Http.DefaultRequestHeaders.Host = "forged.example";

        await host.Http.ExpectAsync("POST auth/password-reset", new { email = email.ToUpperInvariant() }, "202");
        var deferred = TokenOf(await mail.LinkAsync(email));
        Assert.Contains("Suspicious", await MailErrorAsync(email), StringComparison.Ordinal);
        var stored = await shared.Store.ScalarAsync<string>(
            "select concat((select json_agg(l) from account_links l), (select json_agg(a) from audit_log a))"
        );
        Assert.DoesNotContain(deferred, stored + string.Concat(log.All), StringComparison.Ordinal);
        mail.Defers = false;
        await shared.Store.ExecuteAsync("update account_links set mail_due = mail_due - interval '10 seconds'");

        var link = await mail.LinkAsync(email);
        Assert.StartsWith("https://video.example/web/reset#", link, StringComparison.Ordinal);
        await host.Http.ExpectAsync(Confirm, new { token = deferred, Password }, "404 unknown-link");
        await host.MeAsync(await host.Http.ExpectAsync(Confirm, new { token = TokenOf(link), Password }, "200"));
        await host.Http.ExpectAsync(Confirm, new { token = TokenOf(link), Password }, "404 unknown-link");
        await earlier.ExpectAsync("GET auth/me", null, "401 unauthorized");
        await host.Http.ExpectAsync("POST auth/login", new { email, ApiHost.Password }, "401 wrong-login");
        await host.Http.ExpectAsync("POST auth/login", new { email, Password }, "200");
        Assert.Equal("user.create login.create user.reset_password login.create login.create", await shared.Store.ActionsOfAsync(id));
    }

    [Fact]
    public async Task Known_and_unknown_addresses_get_the_same_responses_and_no_mail_goes_without_the_required_TLS()
    {
        await using MailServer mail = new();
        await using var host = await ApiHost.StartAsync(shared.Store, [.. mail.Settings, _publicUrl, ("Mail:Security", "StartTls")]);
        var (known, unknown) = ((await host.SignUpAsync(Ct)).Email, NewEmail());
        foreach (var expected in (string[])["202", "202", "202", "429 too-many-requests"])
        {
            Assert.Equal(
                $"{await host.Http.ExpectAsync("POST auth/password-reset", new { email = known }, expected)}",
                $"{await host.Http.ExpectAsync("POST auth/password-reset", new { email = unknown }, expected)}"
            );
        }

        Assert.Contains("STARTTLS", await MailErrorAsync(known), StringComparison.Ordinal);
        Assert.Equal(0, await shared.Store.ScalarAsync<long>("select count(mail_due) from account_links where email = $1", unknown));
    }

    [Fact]
    public async Task The_mail_of_a_sender_that_died_is_claimed_again_after_its_lease()
    {
        var host = await shared.HostAsync();
        var (links, outbox) = (host.Get<LinkStore>(), host.Get<MailOutbox>());
        await shared.Store.ExecuteAsync("delete from account_links");
        await links.RequestAsync(LinkKind.Registration, NewEmail(), null, TimeSpan.FromHours(1), Ct);
        var first = Assert.Single(await Task.WhenAll(outbox.ClaimAsync(Ct), outbox.ClaimAsync(Ct)), claim => claim is not null)!;
        await shared.Store.ExecuteAsync("update account_links set mail_due = mail_due - $1", MailSender.Lease);
        var second = (await outbox.ClaimAsync(Ct))!;

        await outbox.FinishAsync(first, new(AttemptEnd.Done), Ct);
        Assert.Equal("pending", (await links.FindAsync(second.Token, Ct))!.Mail);
        await outbox.FinishAsync(second, new(AttemptEnd.Done), Ct);
        Assert.Equal("sent", (await links.FindAsync(second.Token, Ct))!.Mail);
    }

    [Theory]
    [InlineData("nothing", "200")]
    [InlineData("expiry", "404 unknown-link")]
    [InlineData("another link", "404 unknown-link")]
    [InlineData("new password", "404 unknown-link")]
    [InlineData("new address", "404 unknown-link")]
    [InlineData("suspension", "404 unknown-link")]
    public async Task An_admin_s_link_works_without_mail_until_the_account_changes(string meanwhile, string expected)
    {
        var host = await shared.HostAsync();
        var (id, login) = await host.RegisterAsync(Ct);
        using var user = host.Client(login);
        using var admin = await host.AsAdminAsync();
        var token = TokenOf((await admin.ExpectAsync($"POST users/{id}/reset-link", null, "201")).Field("url"));
        await host.Http.ExpectAsync("POST auth/join", new { token, Password }, "404 unknown-link");
        Task change = meanwhile switch
        {
            "expiry" => shared.Store.ExecuteAsync("update account_links set expires_at = now() where user_id = $1", id),
            "another link" => admin.ExpectAsync($"POST users/{id}/reset-link", null, "201"),
            "new password" => user.ExpectAsync(
                "PUT auth/password",
                new { old_password = ApiHost.Password, new_password = Password },
                "204"
            ),
            "new address" => user.ExpectAsync("PUT auth/email", new { email = NewEmail(), ApiHost.Password }, "204"),
            "suspension" => admin.ExpectAsync($"PATCH users/{id}", new { disabled = true }, "200"),
            _ => user.ExpectAsync("POST auth/password-reset", new { email = NewEmail() }, "403 method-disabled"),
        };
        await change;

        // Sent by another account and in its name, the link still changes only its own.
        await admin.ExpectAsync(
            Confirm,
            new
            {
                token,
                Password,
                email = ApiHost.AdminEmail,
            },
            expected
        );
        await admin.ExpectAsync("GET auth/me", null, "200");
    }

    [Fact]
    public async Task The_server_s_command_prints_a_link()
    {
        var host = await shared.HostAsync();
        var (_, email, _) = await host.SignUpAsync(Ct);
        await shared.Store.ExecuteAsync("select use_feature('test', 5)"); // the role's default search path now hides the accounts
        await using ProductProcess command = new(
            Repository.ProgramOf("Upload.Api"),
            ["reset-password", email],
            [.. shared.Store.SettingsOf("upload_api"), _publicUrl]
        );
        await command.ExitedAsync();

        Assert.True(command.ExitCode == 0, command.Output);
        var link = command.Output.Split('\n').Single(line => line.StartsWith("https://video.example/web/reset#", StringComparison.Ordinal));
        Assert.Equal(email, (await host.Http.ExpectAsync(Confirm, new { token = TokenOf(link), Password }, "200")).Field("email"));
    }

    private Task<string> MailErrorAsync(string email) =>
        Poll.UntilAsync(
            () => shared.Store.ScalarAsync<string>("select concat(max(mail_error)) from account_links where email = $1", email),
            error => error.Length > 0,
            Timely.Within(30),
            "the mail's failure"
        );
}
