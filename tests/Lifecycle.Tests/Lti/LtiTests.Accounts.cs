using Lifecycle.Tests.Access;
using Testing.Lti;
using VideoPlatform.Management.Accounts;

namespace Lifecycle.Tests.Lti;

public sealed partial class LtiTests
{
    [Fact]
    public async Task An_address_signs_in_to_no_account_and_a_learner_can_only_watch()
    {
        var claims = _lms.ClaimsOf("pupil", "a");
        claims["email"] = ApiHost.AdminEmail;
        var pupil = await LaunchAsync(claims);

        var account = await _admin.ExpectAsync($"GET users/{await AccountOfAsync("pupil")}", null, "200");
        Assert.Matches("^viewer learner.*@lti.invalid$", $"{account.Field("role")} {account.Field("email")}");
        foreach (var route in (string[])["GET choices", "GET uses", "POST links", "POST upload-token", "POST account"])
        {
            await pupil.ExpectAsync(route.Replace(" ", " lti/session/"), new { }, "403 forbidden");
        }
    }

    [Fact]
    public async Task An_admins_launch_has_no_admin_rights_and_is_no_login()
    {
        await LinkAsync();
        var launch = await LaunchAsync("teacher 2", "b");
        await ConnectAsync(launch, _admin);

        await launch.ExpectAsync("POST lti/session/links", new { kind = "video", id = _video }, "404 unknown-route");
        await launch.ExpectAsync($"DELETE lti/session/{await GrantOfAsync("a")}", null, "404 unknown-lti-use");
        await launch.ExpectAsync("GET auth/me", null, "401 unauthorized");
    }

    [Fact]
    public async Task A_launch_acts_for_an_account_with_a_second_factor_only_after_a_code()
    {
        var earlier = await LaunchAsync("teacher 2", "a");
        await ConnectAsync(earlier, _owner);
        var app = await Authenticator.SetUpAsync(shared.Store, _owner);
        var launch = await LaunchAsync("teacher 2", "a");
        Assert.Equal(("True", "False"), ((await OpenAsync(launch)).Field("needs_code"), (await OpenAsync(launch)).Field("can_share")));
        foreach (var route in (string[])["GET choices", "GET uses", "POST links", "POST upload-token"])
        {
            await launch.ExpectAsync(route.Replace(" ", " lti/session/"), new { }, "401 code-required");
        }

        await launch.ExpectAsync("POST lti/session/code", new { code = "wrong" }, "401 wrong-code");
        await launch.ExpectAsync("POST lti/session/code", new { code = await app.NextAsync() }, "204");

        await launch.ExpectAsync("GET lti/session/choices", null, "200");
        await earlier.ExpectAsync("GET lti/session/choices", null, "401 code-required");
    }

    [Fact]
    public async Task A_learner_who_teaches_can_upload_until_an_admin_takes_the_role()
    {
        await LaunchAsync("tutor", "a");
        var route = $"PATCH users/{await AccountOfAsync("tutor")}";
        Assert.Equal("private", (await (await TeachAsync()).ExpectAsync("POST lti/session/upload-token", null, "201")).Field("visibility"));

        await _admin.ExpectAsync(route, new { role = "viewer" }, "200");
        var launch = await TeachAsync();
        await launch.ExpectAsync("POST lti/session/upload-token", null, "403 forbidden");

        await _admin.ExpectAsync(route, new { disabled = true }, "200");
        await _host.Http.ExpectAsync("POST auth/lti/launch", await SignAsync(_lms.ClaimsOf("tutor", "a")), "403 account-suspended");
        await _admin.ExpectAsync(route, new { disabled = false }, "200");
        await launch.ExpectAsync("GET lti/session", null, "401 lti-session-ended");

        Task<HttpClient> TeachAsync()
        {
            var claims = _lms.ClaimsOf("teacher", "b");
            claims["sub"] = "tutor";
            return LaunchAsync(claims);
        }
    }

    [Fact]
    public async Task A_code_connects_once_and_brings_the_uploads_along()
    {
        var (second, third) = (await LaunchAsync("teacher 2", "a"), await LaunchAsync("teacher 3", "a"));
        var uploaded = await VideoAsync(await AccountOfAsync("teacher 2"));
        var code = await _owner.ExpectAsync("POST auth/lti/connections", null, "201");

        await second.ExpectAsync("POST lti/session/account", code, "204");
        await third.ExpectAsync("POST lti/session/account", code, "400 invalid-field");

        var choices = (await second.ExpectAsync("GET lti/session/choices?q=CELL", null, "200")).GetProperty("choices");
        Assert.Equal([$"{uploaded}", $"{_video}"], choices.EnumerateArray().Select(each => each.Field("id")));
        await _owner.ExpectAsync("DELETE auth/lti/connections", null, "204");
        await second.ExpectAsync("GET lti/session", null, "401 lti-session-ended");
    }

    [Theory]
    [InlineData("", 0)]
    [InlineData("from an admin's reset link", 1)]
    public async Task Connecting_removes_the_launchs_account_unless_it_has_a_login(string passwordHash, long remaining)
    {
        var launch = await LaunchAsync("teacher 2", "b");
        var former = await AccountOfAsync("teacher 2");
        var uploaded = await VideoAsync(former);
        _teacher = launch;
        var link = await LinkAsync(id: uploaded);
        await shared.Store.ExecuteAsync("update users set password_hash = $2 where id = $1", former, passwordHash);

        await ConnectAsync(launch, _owner);

        await Poll.UntilAsync(
            async () =>
            {
                await _host.Get<ClosedAccounts>().PassAsync(Ct);
                return await shared.Store.ScalarAsync<long>("select count(*) from users where id = $1", former) == remaining;
            },
            Timely.Within(10),
            "the cleanup"
        );
        Assert.Equal("active", await StateAsync("b", link));
    }

    [Fact]
    public async Task Connecting_is_refused_during_an_upload()
    {
        var launch = await LaunchAsync("teacher 2", "b");
        using var uploader = _host.Client((await launch.ExpectAsync("POST lti/session/upload-token", null, "201")).Field("token"));
        using var begun = await uploader.SendAsync(HttpMethod.Post, "/files", ("Tus-Resumable", "1.0.0"), ("Upload-Length", "100000"));
        begun.EnsureSuccessStatusCode();
        var code = await _owner.ExpectAsync("POST auth/lti/connections", null, "201");

        Assert.Contains("unfinished", (await launch.ExpectAsync("POST lti/session/account", code, "403 forbidden")).Field("detail"));
    }

    [Fact]
    public async Task A_password_reset_disconnects_the_account()
    {
        var token = AccessSteps.TokenOf((await _admin.ExpectAsync($"POST users/{_ownerId}/reset-link", null, "201")).Field("url"));
        await _host.Http.PostForJsonAsync("/api/v1/auth/password-reset/confirm", new { token, password = "another long password" });

        await LaunchAsync("teacher", "a");

        Assert.NotEqual(_ownerId, await AccountOfAsync("teacher"));
    }

    [Fact]
    public async Task An_admins_link_registers_one_platform_whose_configuration_is_its_own()
    {
        await _admin.ExpectAsync("POST lti/platforms", _lms.Settings, "409 lti-platform-taken");
        Assert.Contains("has_lti", $"{await _admin.ExpectAsync("GET site", null, "200")}");
        await _admin.ExpectAsync($"DELETE {_platform}", null, "204");
        Assert.DoesNotContain("has_lti", $"{await _admin.ExpectAsync("GET site", null, "200")}");
        var code = (await _admin.ExpectAsync("POST lti/registration-link", null, "201")).Field("url").Split("code=")[1];

        await RegisterAsync("guessed", "", "404 unknown-link");
        await RegisterAsync(code, "?issuer=https://lms.example", "400 lti-refused");
        Assert.Null(_lms.Registered);
        _platform = $"lti/platforms/{(await RegisterAsync(code, "", "201")).Field("id")}";
        await RegisterAsync(code, "", "404 unknown-link");

        Assert.Equal($"{_host.Http.BaseAddress}lti/jwks", $"{_lms.Registered!["jwks_uri"]}");
        Assert.EndsWith(TestLms.ResultScope, $"{_lms.Registered["scope"]}");
        Assert.Contains("$Context.id.history", $"{_lms.Registered[TestLms.ToolConfiguration]}");
        var launch = await LaunchAsync("teacher", "a");
        await _admin.ExpectAsync($"PATCH {_platform}", new { issuer = "another" }, "400 invalid-field");
        await _admin.ExpectAsync($"PATCH {_platform}", new { jwks_url = "http://lms.example" }, "400 invalid-field");
        await _admin.ExpectAsync($"PATCH {_platform}", new { deployment_ids = "2" }, "200");
        await launch.ExpectAsync("GET lti/session", null, "401 lti-session-ended");

        Task<System.Text.Json.JsonElement> RegisterAsync(string given, string query, string expected) =>
            _host.Http.ExpectAsync(
                "POST auth/lti/register",
                new
                {
                    code = given,
                    openid_configuration = $"{_lms.Issuer}/openid{query}",
                    registration_token = "to-register",
                },
                expected
            );
    }

    [Fact]
    public async Task A_platform_at_a_private_address_is_not_called_unless_it_is_allowed()
    {
        await using var host = await ApiHost.StartAsync(shared.Store);

        var refusal = await host.Http.ExpectAsync("POST auth/lti/launch", await SignAsync(_lms.ClaimsOf("pupil", "a")), "503 unavailable");

        Assert.Contains("webhooks:allowedHosts", refusal.Field("detail"));
        Assert.Equal(1, _lms.KeyReads);
    }
}
