using Lifecycle.Store.Accounts;
using VideoPlatform.Management.Accounts;
using VideoPlatform.Management.Sso;

namespace Lifecycle.Tests.Access;

public sealed class SuspensionTests(AllApis apis) : IClassFixture<AllApis>
{
    private ApiHost Host => apis.Host;

    [Fact]
    public async Task Suspension_ends_every_credential_and_reinstatement_restores_only_the_password()
    {
        var (id, email, defaultKey) = await Host.SignUpAsync(Ct);
        using var user = Host.Client((await Host.LoginAsync(email, Ct)).Token);
        using var admin = await Host.AsAdminAsync();
        var key = (await user.ExpectAsync("POST api-keys", new { name = "a key" }, "201")).Field("key");
        await user.ExpectAsync("POST signing-keys", new { name = "a key" }, "201");
        foreach (var disabled in (bool[])[true, false])
        {
            Assert.Equal($"{disabled}", (await admin.ExpectAsync($"PATCH users/{id}", new { disabled }, "200")).Field("disabled"));
            await user.ExpectAsync("GET auth/me", null, "401 unauthorized");
            foreach (var each in (string[])[defaultKey, key])
            {
                using var refused = await Host.Http.SendAsync(HttpMethod.Get, "/api/v1/auth/me", ("X-API-Key", each));
                await refused.ProblemAsync(401, "unauthorized");
            }

            await Host.Http.ExpectAsync("POST auth/login", new { email, password = "a wrong one" }, "401 wrong-login");
            await Host.Http.ExpectAsync("POST auth/login", new { email, ApiHost.Password }, disabled ? "403 account-suspended" : "200");
        }

        Assert.Equal(0, await apis.Store.ScalarAsync<long>("select count(*) from signing_keys where owner_id = $1", id));
        Assert.EndsWith("user.suspend user.reinstate login.create", await apis.Store.ActionsOfAsync(id), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("suspended")]
    [InlineData("viewer")]
    [InlineData("deleted")]
    public async Task Running_uploads_and_streams_end(string state)
    {
        var (id, token) = await Host.RegisterAsync(Ct);
        using var user = Host.Client(token);
        using var admin = await Host.AsAdminAsync();
        using var live = Host.Client(token);
        live.BaseAddress = (await apis.GetAsync("Live.Api")).Address;
        object[] ingestEndpoints = [new { protocol = "rtmp", url = $"{AllApis.Ingest}/{state}" }];
        await live.ExpectAsync(
            "POST /streams",
            new
            {
                streamId = state,
                title = "A talk",
                startTime = "2020-01-01T00:00:00Z",
                ingestEndpoints,
            },
            "202"
        );
        using var uploader = SessionClient.WithUploadToken(
            user.BaseAddress!,
            (await user.ExpectAsync("POST upload-tokens", new { }, "201")).Field("token")
        );
        var upload = await uploader.CreateAsync(10);

        await (
            state == "deleted"
                ? admin.ExpectAsync($"DELETE users/{id}", null, "204")
                : admin.ExpectAsync($"PATCH users/{id}", state == "viewer" ? new { role = state } : new { disabled = true }, "200")
        );

        using var refused = await uploader.PatchAsync(upload, 0, new byte[10]);
        await refused.ProblemAsync(401, "unauthorized");
        Assert.Equal(
            "FAILED The account may no longer broadcast.",
            await apis.Store.ScalarAsync<string>("select concat(status, ' ', status_reason) from streams where id = $1", state)
        );
        await admin.ExpectAsync($"GET users/{id}", null, state == "deleted" ? "404 unknown-user" : "200");
    }

    [Fact]
    public async Task Changes_of_an_own_account_are_audited()
    {
        var (id, token) = await Host.RegisterAsync(Ct);
        using var user = Host.Client(token);
        var key = await user.ExpectAsync("POST api-keys", new { name = "a key" }, "201");
        await user.ExpectAsync($"DELETE api-keys/{key.Field("id")}", null, "204");
        await user.ExpectAsync("POST api-keys/default/rotate", null, "200");
        await user.ExpectAsync("PUT auth/email", new { (await Host.SignUpAsync(Ct)).Email, ApiHost.Password }, "409 email-taken");
        await user.ExpectAsync("PUT auth/email", new { email = AccessSteps.NewEmail(), ApiHost.Password }, "204");
        await user.ExpectAsync("POST auth/logout", null, "204");
        Assert.Equal(
            "user.create login.create api_key.create api_key.revoke user.rotate_key user.change_email login.end",
            await apis.Store.ActionsOfAsync(id)
        );
    }

    [Fact]
    public async Task However_two_admins_remove_each_other_at_the_same_time_one_remains()
    {
        var (users, (first, token)) = (Host.Get<UserRights>(), await Host.AdminAsync(Ct));
        using var admin = Host.Client(token);
        await admin.ExpectAsync($"PATCH users/{first}", new { disabled = true }, "403 forbidden");
        await admin.ExpectAsync($"DELETE users/{first}", null, "403 forbidden");
        Func<User, User, Task>[] removals =
        [
            (by, other) => users.ChangeAsync(by.Id, other.Id, new(Role.Viewer, null, false, null), Ct),
            (by, other) => users.ChangeAsync(by.Id, other.Id, new(null, null, false, null, IsSuspended: true), Ct),
            (by, other) => users.DeleteAsync(by.Id, other.Id, Ct),
            (_, other) => users.CloseAsync(other.Id, Ct),
            (_, other) => Host.Get<IdentityStore>().ApplyRoleAsync(other, Role.User, null, Ct),
        ];
        foreach (var (one, another) in removals.SelectMany(one => removals.Select(another => (one, another))))
        {
            await apis.Store.ExecuteAsync("update users set role = 'user' where role = 'admin' and disabled_at is null");
            var (a, b) = (await NewAdminAsync(), await NewAdminAsync());
            await Task.WhenAll(one(a, b), another(b, a));
            Assert.Equal(1, await apis.Store.ScalarAsync<long>("select count(*) from users where role = 'admin' and disabled_at is null"));
        }

        await apis.Store.ExecuteAsync("update users set role = 'admin' where id = $1", first);

        async Task<User> NewAdminAsync() => (await Host.Get<UserStore>().CreateAsync(AccessSteps.NewEmail(), "", Role.Admin, Ct))!;
    }
}
