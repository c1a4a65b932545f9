using System.Text.Json;
using static Lifecycle.Tests.Access.AccessSteps;

namespace Lifecycle.Tests.Access;

public sealed class SecondFactorTests(SharedStore shared, TokenIssuer provider) : IClassFixture<SharedStore>, IClassFixture<TokenIssuer>
{
    private const string Login = "POST auth/login";
    private const string Finish = "POST auth/totp/login";
    private const string Reset = "POST auth/password-reset/confirm";
    private const string NewPassword = "a password after the reset";

    private static readonly object _password = new { ApiHost.Password };

    [Fact]
    public async Task A_login_needs_a_code_which_works_once_on_all_replicas()
    {
        var hosts = await shared.ReplicasAsync(2);
        var (_, email, token, app) = await GuardedAsync(hosts[0]);
        var refused = await hosts[0].Http.ExpectAsync(Login, With(email, null), "401 code-required");
        using var waiting = hosts[0].Client(refused.Field("challenge"));
        await waiting.ExpectAsync("GET auth/me", null, "401 unauthorized");
        await hosts[0].Http.ExpectAsync(Login, With(email, Authenticator.CodeOf(app.Secret, -90)), "401 wrong-code");

        foreach (var code in (string[])[await app.NextAsync(), app.RecoveryCodes[0].ToUpperInvariant().Replace('-', ' ')])
        {
            var outcomes = await Task.WhenAll(hosts.Select(host => host.Http.TryAsync(Login, With(email, code))));
            Assert.Equal(["200", "401 wrong-code"], outcomes.Select(each => each.Outcome).Order());
        }

        using var program = hosts[0].Client(token);
        await program.ExpectAsync("POST api-keys/default/rotate", null, "200");
        var typed = (await app.NextAsync()).Insert(3, " ");
        Assert.True((await hosts[1].MeAsync(await FinishAsync(hosts[1], refused, typed, "200"))).GetProperty("has_totp").GetBoolean());
        Assert.Empty(await shared.Store.TablesWithAsync(app.Secret));
        Assert.Empty(await shared.Store.TablesWithAsync(app.RecoveryCodes[1]));
    }

    [Fact]
    public async Task Guesses_are_limited_but_only_the_password_can_use_them_up()
    {
        var hosts = await shared.ReplicasAsync(2);
        var (id, email, login, app) = await GuardedAsync(hosts[0]);
        var token = await ResetLinkAsync(hosts[0], id);
        await hosts[0]
            .Http.ExpectAsync(
                Login,
                new
                {
                    email,
                    password = NewPassword,
                    code = "000000",
                },
                "401 wrong-login"
            );
        await GuessAsync(Reset, code => new
        {
            token,
            password = NewPassword,
            code,
        });
        await hosts[1].Http.ExpectAsync(Login, With(email, await app.NextAsync()), "200");

        await GuessAsync(Login, code => With(email, code));
        using var owner = hosts[0].Client(login);
        await owner.ExpectAsync("PUT auth/password", new { old_password = ApiHost.Password, new_password = NewPassword }, "204");
        await hosts[0]
            .Http.ExpectAsync(
                Login,
                new
                {
                    email,
                    password = NewPassword,
                    code = await app.NextAsync(),
                },
                "200"
            );

        async Task GuessAsync(string route, Func<string, object> bodyOf)
        {
            for (var guess = 0; guess < 10; guess++)
            {
                await hosts[guess % 2].Http.ExpectAsync(route, bodyOf($"wrong {guess}"), "401 wrong-code");
            }

            await hosts[0].Http.ExpectAsync(route, bodyOf(await app.NextAsync()), "429 too-many-requests");
        }
    }

    [Theory]
    [InlineData(false, "200")]
    [InlineData(true, "401 unauthorized")]
    public async Task The_setup_ends_what_a_stolen_password_may_hold(bool replacesKeys, string withOldKey)
    {
        var host = await shared.HostAsync();
        var (id, email, defaultKey) = await host.SignUpAsync(Ct);
        using var thief = host.Client((await host.LoginAsync(email, Ct)).Token);
        using var owner = host.Client((await host.LoginAsync(email, Ct)).Token);
        var key = (await thief.ExpectAsync("POST api-keys", new { name = "stolen" }, "201")).Field("key");
        var begun = await thief.ExpectAsync("POST auth/totp", _password, "200");
        var token = await ResetLinkAsync(host, id);
        await owner.ExpectAsync("POST auth/totp", new { password = NewPassword }, "401 wrong-login");
        await owner.ExpectAsync("POST auth/totp/confirm", Authenticator.AnswerTo(begun), "400 challenge-expired");

        await Authenticator.SetUpAsync(shared.Store, owner, replacesKeys);

        await owner.ExpectAsync("GET auth/me", null, "200");
        await thief.ExpectAsync("GET auth/me", null, "401 unauthorized");
        await host.Http.ExpectAsync(Finish, Authenticator.AnswerTo(begun), "400 challenge-expired");
        await host.Http.ExpectAsync("POST auth/link", new { token }, "404 unknown-link");
        foreach (var each in (string[])[defaultKey, key])
        {
            using var program = host.Client();
            program.DefaultRequestHeaders.Add("X-API-Key", each);
            await program.ExpectAsync("GET auth/me", null, withOldKey);
            var change = new
            {
                email = NewEmail(),
                ApiHost.Password,
                old_password = ApiHost.Password,
                new_password = NewPassword,
            };
            foreach (var route in "POST totp,POST totp/remove,POST totp/recovery-codes,PUT password,PUT email,POST close".Split(','))
            {
                await program.ExpectAsync(route.Replace(" ", " auth/"), change, replacesKeys ? withOldKey : "403 forbidden");
            }
        }
    }

    [Fact]
    public async Task An_admin_s_setup_ends_the_ways_in_that_need_no_code()
    {
        var host = await shared.HostAsync([.. provider.Settings, ("Oidc:TrustSecondFactor", "true")]);
        var (id, email, _) = await host.SignUpAsync(Ct);
        await shared.Store.ExecuteAsync("update users set role = 'admin' where id = $1", id);
        using var admin = host.Client((await host.LoginAsync(email, Ct)).Token);
        var (pupil, intruder) = (await admin.InviteAsync(NewEmail()), await admin.InviteAsync(NewEmail(), "admin"));
        await admin.ExpectAsync("POST auth/sso/connect", provider.Proof(email), "204");

        await Authenticator.SetUpAsync(shared.Store, admin);

        await host.Http.ExpectAsync("POST auth/link", new { token = pupil }, "200");
        await host.Http.ExpectAsync("POST auth/link", new { token = intruder }, "404 unknown-link");
        await host.Http.ExpectAsync("POST auth/sso", provider.Proof(email), "409 email-taken");
    }

    [Fact]
    public async Task A_reset_link_changes_nothing_without_the_code_and_ends_waiting_logins()
    {
        var host = await shared.HostAsync();
        var (id, email, _, app) = await GuardedAsync(host);
        var token = await ResetLinkAsync(host, id);
        Assert.True((await host.Http.ExpectAsync("POST auth/link", new { token }, "200")).GetProperty("needs_code").GetBoolean());
        await host.Http.ExpectAsync(Reset, new { token, password = NewPassword }, "401 code-required");
        var waiting = await host.Http.ExpectAsync(Login, With(email, null), "401 code-required");

        await host.MeAsync(
            await host.Http.ExpectAsync(
                Reset,
                new
                {
                    token,
                    password = NewPassword,
                    code = await app.NextAsync(),
                },
                "200"
            )
        );

        await FinishAsync(host, waiting, await app.NextAsync(), "400 challenge-expired");
        await host.Http.ExpectAsync(Login, new { email, password = NewPassword }, "401 code-required");
    }

    [Fact]
    public async Task Single_sign_on_needs_the_code_unless_the_provider_is_trusted()
    {
        var (host, subject) = (await shared.HostAsync(provider.Settings), NewEmail());
        using var user = host.Client((await host.Http.ExpectAsync("POST auth/sso", provider.Proof(subject), "200")).Field("token"));
        var app = await Authenticator.SetUpAsync(shared.Store, user);

        var refused = await host.Http.ExpectAsync("POST auth/sso", provider.Proof(subject), "401 code-required");
        await host.MeAsync(await FinishAsync(host, refused, await app.NextAsync(), "200"));

        await shared.Store.ExecuteAsync("update logins set created_at = now() - interval '11 minutes'");
        await user.ExpectAsync("POST auth/totp/remove", new { }, "403 forbidden");
        var trusting = await shared.HostAsync([.. provider.Settings, ("Oidc:TrustSecondFactor", "true")]);
        await trusting.Http.ExpectAsync("POST auth/sso", provider.Proof(subject), "200");
    }

    [Theory]
    [InlineData("admins", "200")]
    [InlineData("everyone", "403 second-factor-required")]
    public async Task Whom_the_operator_requires_it_of_sets_it_up_at_the_next_sign_in(string rule, string ofUser)
    {
        using var admin = await (await shared.HostAsync()).AsAdminAsync();
        var (host, email) = (await shared.HostAsync(("Accounts:RequireSecondFactor", rule)), NewEmail());
        await host.Http.ExpectAsync("POST auth/join", new { token = await admin.InviteAsync(NewEmail()), ApiHost.Password }, ofUser);
        var invitation = new { token = await admin.InviteAsync(email, "admin"), ApiHost.Password };
        var setup = await EnrollAsync(await host.Http.ExpectAsync("POST auth/join", invitation, "403 second-factor-required"), "200");
        var refused = await host.Http.ExpectAsync(Login, With(email, "123456"), "403 second-factor-required");
        await FinishAsync(host, refused, "123456", "403 second-factor-required");
        var rival = await EnrollAsync(refused, "200");
        await FinishAsync(host, setup, "wrong", "401 wrong-code");

        var login = await host.Http.ExpectAsync(Finish, Authenticator.AnswerTo(setup), "200");

        await host.Http.ExpectAsync(Finish, Authenticator.AnswerTo(rival), "400 challenge-expired");
        await EnrollAsync(refused, "400 challenge-expired");
        using var user = host.Client(login.Field("token"));
        await user.ExpectAsync("POST auth/totp/remove", _password, "403 second-factor-required");
        await host.Http.ExpectAsync(Login, With(email, Authenticator.Of(shared.Store, setup, login).RecoveryCodes[9]), "200");

        Task<JsonElement> EnrollAsync(JsonElement problem, string expected) =>
            host.Http.ExpectAsync("POST auth/totp/enroll", new { challenge = problem.Field("challenge") }, expected);
    }

    [Fact]
    public async Task Each_change_is_audited_and_mailed()
    {
        await using MailServer mail = new();
        await shared.Store.ExecuteAsync("delete from second_factor_mails");
        await using var host = await ApiHost.StartAsync(shared.Store, [.. mail.Settings, ("Accounts:PublicUrl", "https://video.example/")]);
        using var admin = await host.AsAdminAsync();
        var (id, email, token, app) = await GuardedAsync(host);
        using var user = host.Client(token);
        await MailedAsync("was set up");

        var codes = (await user.ExpectAsync("POST auth/totp/recovery-codes", _password, "200")).GetProperty("recovery_codes");
        await MailedAsync("new recovery codes");
        await host.Http.ExpectAsync(Login, With(email, app.RecoveryCodes[0]), "401 wrong-code");
        await host.Http.ExpectAsync(Login, With(email, $"{codes[0]}"), "200");
        await MailedAsync("was used");
        Assert.Equal("9", (await user.ExpectAsync("GET auth/totp", null, "200")).Field("recovery_codes_left"));
        await user.ExpectAsync("POST auth/totp/remove", new { password = NewPassword }, "401 wrong-login");
        await user.ExpectAsync("POST auth/totp/remove", _password, "204");
        await MailedAsync("was removed");
        await Authenticator.SetUpAsync(shared.Store, user);
        await MailedAsync("was set up");
        await admin.ExpectAsync(
            $"DELETE users/{(await admin.ExpectAsync("GET auth/me", null, "200")).Field("id")}/totp",
            null,
            "403 forbidden"
        );
        await admin.ExpectAsync($"DELETE users/{id}/totp", null, "204");
        await MailedAsync("An admin has reset");

        await user.ExpectAsync("GET auth/me", null, "401 unauthorized");
        Assert.EndsWith(
            "user.set_up_totp user.replace_recovery_codes user.use_recovery_code login.create "
                + "user.remove_totp user.set_up_totp user.reset_totp",
            await shared.Store.ActionsOfAsync(id),
            StringComparison.Ordinal
        );
        await host.Http.ExpectAsync(Login, With(email, null), "200");

        async Task MailedAsync(string words)
        {
            await host.RunDueAsync();
            Assert.Equal("https://video.example/account", await mail.LinkAsync(email));
            Assert.Contains(words, mail.Last, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task The_app_survives_a_replaced_secret_and_recovery_codes_survive_a_lost_one()
    {
        const string Next = "the next secret, which is just as long as the first";
        var (id, email, _, app) = await GuardedAsync(await shared.HostAsync());
        await using var replaced = await ApiHost.StartAsync(shared.Store, ("Accounts:Secret", Next));
        await replaced.Http.ExpectAsync(Login, With(email, await app.NextAsync()), "401 wrong-code");
        await replaced.Http.ExpectAsync(Login, With(email, app.RecoveryCodes[0]), "200");
        var before = await StoredAsync();

        await using var both = await ApiHost.StartAsync(shared.Store, ("Accounts:Secret", $"{Next}|{ApiHost.Secret}"));
        await both.RunPassesAsync();
        Assert.NotEqual(before, await StoredAsync());

        await replaced.Http.ExpectAsync(Login, With(email, await app.NextAsync()), "200");

        Task<string> StoredAsync() => shared.Store.ScalarAsync<string>("select secret::text from second_factors where user_id = $1", id);
    }

    [Fact]
    public async Task A_changed_challenge_is_refused()
    {
        var host = await shared.HostAsync();
        var (_, email, _, app) = await GuardedAsync(host);
        var challenge = (await host.Http.ExpectAsync(Login, With(email, null), "401 code-required")).Field("challenge");
        var other = $"{(await host.SignUpAsync(Ct)).Id:N}";
        foreach (
            var changed in (string[])["", ".", challenge[..33], challenge[..41], challenge[..^4], other + challenge[32..], challenge + "."]
        )
        {
            await host.Http.ExpectAsync(Finish, new { challenge = changed, code = app.RecoveryCodes[0] }, "400 challenge-expired");
        }
    }

    private static object With(string email, string? code) =>
        new
        {
            email,
            ApiHost.Password,
            code,
        };

    private static Task<JsonElement> FinishAsync(ApiHost host, JsonElement step, string code, string expected) =>
        host.Http.ExpectAsync(Finish, new { challenge = step.Field("challenge"), code }, expected);

    private static async Task<string> ResetLinkAsync(ApiHost host, Guid id)
    {
        using var admin = await host.AsAdminAsync();
        return TokenOf((await admin.ExpectAsync($"POST users/{id}/reset-link", null, "201")).Field("url"));
    }

    private async Task<(Guid Id, string Email, string Token, Authenticator App)> GuardedAsync(ApiHost host)
    {
        var (id, email, _) = await host.SignUpAsync(Ct);
        var (_, token) = await host.LoginAsync(email, Ct);
        using var user = host.Client(token);
        return (id, email, token, await Authenticator.SetUpAsync(shared.Store, user));
    }
}
