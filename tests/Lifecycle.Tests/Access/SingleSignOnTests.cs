using System.Web;
using Lifecycle.Store.Accounts;
using Microsoft.AspNetCore.Builder;
using VideoPlatform.Management.Accounts;
using static Lifecycle.Tests.Access.AccessSteps;

namespace Lifecycle.Tests.Access;

public sealed class SingleSignOnTests(SharedStore shared, TokenIssuer provider) : IClassFixture<SharedStore>, IClassFixture<TokenIssuer>
{
    private const string SignIn = "POST auth/sso";

    [Theory]
    [InlineData("""{"iss":"https://other.example"}""", "issuer")]
    [InlineData("""{"iss":"accounts.google.com"}""", "issuer")]
    [InlineData("""{"aud":"another client"}""", "audience")]
    [InlineData("""{"aud":["videoplatform","another client"]}""", "audience")]
    [InlineData("""{"azp":"another client"}""", "audience")]
    [InlineData("""{"nonce":"1.another"}""", "nonce")]
    [InlineData("""{"nonce":null}""", "nonce")]
    [InlineData("""{"exp":1000}""", "expired")]
    [InlineData("""{"iat":1000}""", "just now")]
    [InlineData("""{"sub":""}""", "subject")]
    public Task A_token_with_one_wrong_claim_is_refused(string claim, string reason) =>
        RefusedAsync(provider.Proof(NewEmail(), claim), reason);

    [Fact]
    public async Task A_token_needs_the_provider_s_signature_and_works_once_on_all_replicas()
    {
        var proof = provider.Proof(NewEmail());
        var parts = $"{proof["id_token"]}".Split('.');
        var (unsigned, foreign) = (TokenIssuer.Encode("""{"alg":"none"}"""), provider.Sign("a", "b").Split('.')[2]);
        foreach (var forged in (string[])[$"{unsigned}.{parts[1]}.", $"{parts[0]}.{parts[1]}.{foreign}", "no token"])
        {
            await RefusedAsync(new { id_token = forged, nonce_verifier = $"{proof["nonce_verifier"]}" }, "signature");
        }

        await (await shared.ReplicasAsync(2, provider.Settings))[1].Http.ExpectAsync(SignIn, proof, "200");
        await RefusedAsync(proof, "already used");

        proof = provider.Proof(NewEmail());
        proof["access_token"] = TokenIssuer.Encode("""{"sub":"an admin","roles":"admins"}""");
        await RefusedAsync(proof, "another person's");
    }

    [Fact]
    public async Task An_equal_address_connects_nothing_but_a_recent_login_does_until_the_password_is_reset()
    {
        var host = await shared.HostAsync(provider.Settings);
        var (id, email, _) = await host.SignUpAsync(Ct);
        await host.Http.ExpectAsync(SignIn, provider.Proof(email, """{"email_verified":true}"""), "409 email-taken");
        using var old = host.Client((await host.LoginAsync(email, Ct)).Token);
        await shared.Store.ExecuteAsync("update logins set created_at = now() - interval '11 minutes' where user_id = $1", id);
        await old.ExpectAsync("POST auth/sso/connect", provider.Proof(email), "403 forbidden");

        using var user = host.Client((await host.LoginAsync(email, Ct)).Token);
        using var admin = await host.AsAdminAsync();
        await user.ExpectAsync("POST auth/sso/connect", provider.Proof(email), "204");
        await admin.ExpectAsync("POST auth/sso/connect", provider.Proof(email), "409 identity-taken");
        var login = await host.Http.ExpectAsync(SignIn, provider.Proof(email, """{"email":"renamed@example.com"}"""), "200");
        Assert.Equal($"{id}", login.Field("user_id"));

        var token = TokenOf((await admin.ExpectAsync($"POST users/{id}/reset-link", null, "201")).Field("url"));
        await host.Http.ExpectAsync("POST auth/password-reset/confirm", new { token, ApiHost.Password }, "200");
        await host.Http.ExpectAsync(SignIn, provider.Proof(email), "409 email-taken");
    }

    [Fact]
    public async Task Without_a_role_a_new_identity_needs_an_invitation()
    {
        var host = await shared.HostAsync([.. provider.Settings, ("Accounts:Registration", "invite")]);
        using var admin = await host.AsAdminAsync();
        var (subject, invited) = (NewEmail(), NewEmail());
        await host.Http.ExpectAsync(SignIn, provider.Proof(subject), "403 registration-closed");
        var (proof, again) = (provider.Proof(subject), provider.Proof(NewEmail()));
        var token = await admin.InviteAsync(invited, "viewer");
        (proof["invitation"], again["invitation"]) = (token, token);
        var me = await host.MeAsync(await host.Http.ExpectAsync(SignIn, proof, "200"));
        Assert.Equal((invited, "viewer", "False"), (me.Field("email"), me.Field("role"), me.Field("has_password")));
        await host.Http.ExpectAsync(SignIn, again, "404 unknown-link");

        await admin.ExpectAsync($"PATCH users/{me.Field("id")}", new { disabled = true }, "200");
        await host.Http.ExpectAsync(SignIn, provider.Proof(subject), "403 account-suspended");
    }

    [Fact]
    public async Task Roles_follow_the_claim_and_passwords_can_be_turned_off()
    {
        await (await shared.HostAsync(provider.Settings)).AdminAsync(Ct); // so that the account below is not the last admin
        var host = await shared.HostAsync([
            .. provider.Settings,
            ("Accounts:Registration", "closed"),
            ("Accounts:PasswordLogin", "false"),
            ("Accounts:EmailDomains", "example.com"),
            ("Oidc:RolesClaim", "realm.roles"),
            ("Oidc:AdminRoles", "it, owners"),
            ("Oidc:UserRoles", "staff"),
        ]);
        var subject = NewEmail();
        object With(string roles) => provider.Proof(subject, $$"""{"realm":{"roles":{{roles}}},"email_verified":true}""");
        var unverified = provider.Proof(subject, """{"realm":{"roles":"staff"}}""");
        await host.Http.ExpectAsync(SignIn, unverified, "403 registration-closed");
        var login = await host.Http.ExpectAsync(SignIn, With("""["staff","owners"]"""), "200");
        Assert.Equal("admin", (await host.MeAsync(login)).Field("role"));
        await host.Http.ExpectAsync(SignIn, With("\"staff\""), "200");
        Assert.Equal("user", (await host.MeAsync(login)).Field("role"));
        await host.Http.ExpectAsync(SignIn, With("[]"), "403 forbidden");
        Assert.Equal("viewer", (await host.MeAsync(login)).Field("role"));

        await host.Http.ExpectAsync("POST auth/login", new { email = ApiHost.AdminEmail, ApiHost.Password }, "403 method-disabled");
        await shared.Store.ExecuteAsync("update users set password_hash = 'from before' where email = $1", subject);
        var ofCommand = await host.Get<LinkStore>().CreateResetAsync(null, Guid.Parse(login.Field("user_id")), TimeSpan.FromHours(1), Ct);
        await host.MeAsync(
            await host.Http.ExpectAsync("POST auth/password-reset/confirm", new { ofCommand!.Token, ApiHost.Password }, "200")
        );
        Assert.Equal(login.Field("user_id"), (await host.Http.ExpectAsync(SignIn, With("\"staff\""), "200")).Field("user_id"));
    }

    [Fact]
    public async Task An_account_without_a_password_gets_none_by_mail_and_can_close_itself()
    {
        var (host, email) = (await shared.HostAsync(provider.Settings), NewEmail());
        using var user = host.Client((await host.Http.ExpectAsync(SignIn, provider.Proof(email), "200")).Field("token"));
        await host.Get<LinkStore>().RequestAsync(LinkKind.Reset, email, null, TimeSpan.FromHours(1), Ct);
        Assert.Null(await host.Get<MailOutbox>().ClaimAsync(Ct));
        await user.ExpectAsync("POST auth/close", new { }, "204");
    }

    [Fact]
    public async Task One_web_replica_finishes_the_flow_of_another_but_only_for_the_same_browser_and_nonce()
    {
        await using var first = await StartWebAsync(provider.Settings);
        await using var second = await StartWebAsync(provider.Settings);
        const string Retry = "/sign-in?next=%2Fjobs";
        Assert.Equal(("/jobs", true), await FlowAsync(first, second, "{}"));
        Assert.Equal((Retry, false), await FlowAsync(first, second, "{}", keepsCookies: false));
        Assert.Equal((Retry, false), await FlowAsync(first, second, """{"nonce":"1.another"}"""));
        Assert.Equal((Retry, false), await FlowAsync(first, second, """{"iss":"accounts.google.com"}"""));
        Assert.Equal((Retry, false), await FlowAsync(first, second, $$"""{"email":"{{ApiHost.AdminEmail}}"}""")); // the API's refusal
    }

    [Fact]
    public async Task The_web_client_accepts_both_forms_of_Google_s_issuer()
    {
        await using var web = await StartWebAsync(provider.GoogleSettings);
        Assert.Equal(("/jobs", true), await FlowAsync(web, web, """{"iss":"accounts.google.com"}"""));
        Assert.Equal(("/jobs", true), await FlowAsync(web, web, """{"iss":"https://accounts.google.com"}"""));
    }

    private async Task<(string To, bool HasSession)> FlowAsync(
        WebApplication first,
        WebApplication second,
        string claims,
        bool keepsCookies = true
    )
    {
        using HttpClient browser = new(new SocketsHttpHandler { AllowAutoRedirect = false, UseCookies = keepsCookies });
        using var started = await browser.GetAsync($"{first.Urls.Single()}/web/sso?next=/jobs", Ct);
        var query = HttpUtility.ParseQueryString(started.Headers.Location!.Query);
        provider.Grant = (provider.Sign(NewEmail(), query["nonce"]!, claims), query["code_challenge"]!);
        using var finished = await browser.GetAsync($"{second.Urls.Single()}/web/sso/callback?code=1&state={query["state"]}", Ct);
        return ($"{finished.Headers.Location}", $"{finished.Header("Set-Cookie")}".Contains("-session=", StringComparison.Ordinal));
    }

    private async Task<WebApplication> StartWebAsync((string Name, string Value)[] settings)
    {
        var web = VideoPlatform.Web.WebClient.Build([
            "--urls=http://127.0.0.1:0",
            "--Logging:Console:LogLevel:Default=None",
            $"--Web:Secret={ApiHost.Secret}",
            $"--services:upload-api:http:0={(await shared.HostAsync(settings)).Http.BaseAddress}",
            .. settings.Select(setting => $"--{setting.Name}={setting.Value}"),
        ]);
        await web.StartAsync(Ct);
        return web;
    }

    private async Task RefusedAsync(object proof, string reason)
    {
        var problem = await (await shared.HostAsync(provider.Settings)).Http.ExpectAsync(SignIn, proof, "401 invalid-identity");
        Assert.Contains(reason, problem.Field("detail"), StringComparison.Ordinal);
    }
}
