using System.Net;
using System.Net.Http.Json;
using Lifecycle.Store.Accounts;
using VideoPlatform.Management.Accounts;

namespace Lifecycle.Tests;

/// <summary>Accounts as their owners and an admin use them.</summary>
public sealed class AccountTests(SharedStore shared) : IClassFixture<SharedStore>
{
    private readonly TestStore _store = shared.Store;

    [Fact]
    public async Task Only_an_admin_sees_and_changes_accounts()
    {
        var host = await shared.HostAsync();
        var (id, token) = await host.RegisterAsync(Ct);
        using var user = host.Client(token);
        foreach (
            var (method, path) in ((HttpMethod, string)[])
                [(HttpMethod.Get, "/api/v1/users"), (HttpMethod.Get, $"/api/v1/users/{id}"), (HttpMethod.Patch, $"/api/v1/users/{id}")]
        )
        {
            using HttpRequestMessage request = new(method, path)
            {
                Content = method == HttpMethod.Patch ? JsonContent.Create(new { role = "admin" }) : null,
            };
            using var refused = await user.SendAsync(request, Ct);
            await refused.ProblemAsync(403, "forbidden");
            using var stranger = await host.Http.GetAsync("/api/v1/users", Ct);
            await stranger.ProblemAsync(401, "unauthorized");
        }

        using var me = await user.GetAsync("/api/v1/auth/me", Ct);
        var own = await me.JsonAsync();
        Assert.Equal(
            (id, "user", "default", 100, 0),
            (
                own.GetProperty("id").GetGuid(),
                own.GetProperty("role").GetString(),
                own.GetProperty("tier").GetString(),
                own.GetProperty("quota").GetInt32(),
                own.GetProperty("used_quota").GetInt32()
            )
        );
        Assert.False(own.TryGetProperty("daily_quota", out _));

        using var admin = host.Client((await host.AdminAsync(Ct)).Token);
        using var seen = await admin.GetAsync($"/api/v1/users/{id}", Ct);
        Assert.Equal(own.ToString(), (await seen.JsonAsync()).ToString());
        using var promoted = await admin.PatchAsJsonAsync($"/api/v1/users/{id}", new { role = "admin", daily_quota = 7 }, Ct);
        var changed = await promoted.JsonAsync();
        Assert.Equal(
            ("admin", 7, 7),
            (
                changed.GetProperty("role").GetString(),
                changed.GetProperty("daily_quota").GetInt32(),
                changed.GetProperty("quota").GetInt32()
            )
        );
        using var now = await user.GetAsync("/api/v1/users", Ct);
        Assert.Equal(HttpStatusCode.OK, now.StatusCode); // the new role applies from the next request on, with the old token
        using var missing = await admin.PatchAsJsonAsync($"/api/v1/users/{Guid.NewGuid()}", new { role = "user" }, Ct);
        await missing.ProblemAsync(404, "unknown-user");
        foreach (
            var body in (object[])
                [
                    new { role = "root" },
                    new { tier = "gold" },
                    new { daily_quota = -1 },
                    new { daily_quota = "7" },
                    new { daily_quota = 1.5 },
                ]
        )
        {
            using var refused = await admin.PatchAsJsonAsync($"/api/v1/users/{id}", body, Ct);
            await refused.ProblemAsync(400, "invalid-field");
        }
    }

    [Fact]
    public async Task Pages_hold_every_account_once_newest_first()
    {
        var host = await shared.HostAsync();
        using var admin = host.Client((await host.AdminAsync(Ct)).Token);
        List<Guid> made = [];
        for (var i = 0; i < 5; i++)
        {
            made.Insert(0, (await host.RegisterAsync(Ct)).Id);
        }

        List<Guid> seen = [];
        string? next = null;
        do
        {
            using var answer = await admin.GetAsync($"/api/v1/users?limit=2{(next is null ? "" : $"&after={next}")}", Ct);
            var page = await answer.JsonAsync();
            seen.AddRange(page.GetProperty("users").EnumerateArray().Select(user => user.GetProperty("id").GetGuid()));
            next = page.TryGetProperty("next", out var more) ? more.GetString() : null;
        } while (next is not null);
        Assert.Equal(await _store.QueryAsync("select id from users order by id desc", row => row.GetGuid(0)), seen);
        Assert.Equal(made, seen[..5]);
    }

    [Fact]
    public async Task There_is_always_an_admin_left()
    {
        var host = await shared.HostAsync();
        var (first, firstToken) = await host.AdminAsync(Ct);
        using var admin = host.Client(firstToken);
        using var own = await admin.PatchAsJsonAsync($"/api/v1/users/{first}", new { role = "user" }, Ct);
        await own.ProblemAsync(403, "forbidden");

        // The only two admins demote each other at the same time.
        var users = host.Get<UserRights>();
        await OnlyAdminIsAsync(first);
        for (var round = 0; round < 20; round++)
        {
            var (second, _) = await host.RegisterAsync(Ct);
            await users.ChangeAsync(first, second, new(Role.Admin, null, false, null), Ct);
            UserChange demote = new(Role.User, null, false, null);
            var outcomes = await Task.WhenAll(users.ChangeAsync(first, second, demote, Ct), users.ChangeAsync(second, first, demote, Ct));
            Assert.Equal([UserChangeOutcome.Changed, UserChangeOutcome.NotAllowed], outcomes.Order());
            Assert.Equal(1, await _store.ScalarAsync<long>("select count(*) from users where role = 'admin'"));
            await OnlyAdminIsAsync(first);
        }

        Task OnlyAdminIsAsync(Guid id) => _store.ExecuteAsync("update users set role = case when id = $1 then 'admin' else 'user' end", id);
    }

    [Fact]
    public async Task A_password_is_changed_by_who_knows_the_old_one()
    {
        var host = await shared.HostAsync(("ratelimit:loginBurst", "3"), ("ratelimit:loginsPerMinute", "0.01"));
        var (_, token) = await host.RegisterAsync(Ct);
        using var client = host.Client(token);
        using var key = await client.PostAsJsonAsync("/api/v1/api-keys", new { name = "stays" }, Ct);
        client.DefaultRequestHeaders.Authorization = null;
        client.DefaultRequestHeaders.Add("X-API-Key", (await key.JsonAsync()).GetProperty("key").GetString());
        Assert.Equal(400, await ChangeAsync(ApiHost.Password, "short"));
        Assert.Equal(401, await ChangeAsync("not the password", "another password"));
        Assert.Equal(204, await ChangeAsync(ApiHost.Password, "another password"));
        Assert.Equal(401, await ChangeAsync(ApiHost.Password, "a third password"));
        Assert.Equal(401, await ChangeAsync(ApiHost.Password, "a third password"));
        Assert.Equal(429, await ChangeAsync("another password", "a third password")); // attempts count against the login's limit

        async Task<int> ChangeAsync(string from, string to)
        {
            using var answer = await client.PutAsJsonAsync("/api/v1/auth/password", new { old_password = from, new_password = to }, Ct);
            return (int)answer.StatusCode;
        }
    }

    /// <summary>A new password revokes all tokens and the default key on every replica. Other keys stay valid.</summary>
    [Fact]
    public async Task A_new_password_ends_every_login_and_the_default_key()
    {
        var hosts = await shared.ReplicasAsync(2);
        var (_, email, defaultKey) = await hosts[0].SignUpAsync(Ct);
        var tokens = new[] { (await hosts[0].LoginAsync(email, Ct)).Token, (await hosts[1].LoginAsync(email, Ct)).Token };
        using var client = hosts[0].Client(tokens[0]);
        using var made = await client.PostAsJsonAsync("/api/v1/api-keys", new { name = "further" }, Ct);
        var furtherKey = (await made.JsonAsync()).GetProperty("key").GetString()!;
        using var changed = await client.PutAsJsonAsync(
            "/api/v1/auth/password",
            new { old_password = ApiHost.Password, new_password = "another password" },
            Ct
        );
        Assert.Equal(HttpStatusCode.NoContent, changed.StatusCode);
        foreach (var host in hosts)
        {
            Assert.All(await Task.WhenAll(tokens.Select(token => StatusAsync(host, "Authorization", $"Bearer {token}"))), status =>
                Assert.Equal(401, status)
            );
            Assert.Equal((401, 200), (await StatusAsync(host, "X-API-Key", defaultKey), await StatusAsync(host, "X-API-Key", furtherKey)));
        }
    }

    [Fact]
    public async Task A_login_is_ended_alone_by_its_id_or_with_all_others()
    {
        var hosts = await shared.ReplicasAsync(2);
        var (_, email, _) = await hosts[0].SignUpAsync(Ct);
        List<string> tokens = [];
        for (var i = 0; i < 4; i++)
        {
            tokens.Add((await hosts[i % 2].LoginAsync(email, Ct)).Token);
        }

        using var first = hosts[0].Client(tokens[0]);
        var logins = (await (await first.GetAsync("/api/v1/auth/logins", Ct)).JsonAsync()).GetProperty("logins").EnumerateArray().ToList();
        Assert.Equal([false, false, false, true], logins.Select(login => login.GetProperty("current").GetBoolean()));
        Assert.Equal(
            HttpStatusCode.NoContent,
            (await first.DeleteAsync($"/api/v1/auth/logins/{logins[0].GetProperty("id").GetString()}", Ct)).StatusCode
        ); // the newest login, which has the last token
        Assert.Equal(
            HttpStatusCode.NotFound,
            (await first.DeleteAsync($"/api/v1/auth/logins/{logins[0].GetProperty("id").GetString()}", Ct)).StatusCode
        );
        Assert.Equal((int[])[200, 200, 200, 401], await StatusesAsync());
        Assert.Equal(HttpStatusCode.NoContent, (await first.PostAsync("/api/v1/auth/logout", null, Ct)).StatusCode);
        Assert.Equal((int[])[401, 200, 200, 401], await StatusesAsync());
        using var second = hosts[1].Client(tokens[1]);
        Assert.Equal(HttpStatusCode.NoContent, (await second.DeleteAsync("/api/v1/auth/logins", Ct)).StatusCode);
        Assert.Equal((int[])[401, 401, 401, 401], await StatusesAsync());

        Task<int[]> StatusesAsync() => Task.WhenAll(tokens.Select(token => StatusAsync(hosts[1], "Authorization", $"Bearer {token}")));
    }

    [Theory]
    [InlineData("        ")]
    [InlineData("12345678")]
    [InlineData("PassWord")]
    [InlineData("iloveyou")]
    [InlineData("aaaaaaaaaaaaaaaa")]
    [InlineData("{email}")]
    [InlineData("{email}123")]
    [InlineData("{name}")]
    public async Task A_password_that_is_tried_first_is_refused(string password)
    {
        var host = await shared.HostAsync();
        var name = $"{Guid.NewGuid():N}";
        password = password
            .Replace("{email}", $"{name}@example.com", StringComparison.Ordinal)
            .Replace("{name}", name, StringComparison.Ordinal);
        using var refused = await host.Http.PostAsJsonAsync("/api/v1/auth/register", new { email = $"{name}@example.com", password }, Ct);
        await refused.ProblemAsync(400, "invalid-field");
    }

    /// <summary>The specifications' examples use this weak password, so a local stack accepts it.</summary>
    [Theory]
    [InlineData("Development", 201)]
    [InlineData("Production", 400)]
    public async Task The_specifications_password_registers_on_a_local_stack_alone(string environment, int status)
    {
        var host = await shared.HostAsync(("environment", environment));
        using var answer = await host.Http.PostAsJsonAsync(
            "/api/v1/auth/register",
            new { email = $"{Guid.NewGuid():N}@example.com", password = "password123" },
            Ct
        );
        Assert.Equal(status, (int)answer.StatusCode);
    }

    [Fact]
    public async Task An_address_is_changed_by_who_knows_the_password_to_one_that_nobody_has()
    {
        var host = await shared.HostAsync();
        var (id, token) = await host.RegisterAsync(Ct);
        using var client = host.Client(token);
        var email = $"{Guid.NewGuid():N}@example.com";
        Assert.Equal(401, await ChangeAsync(email, "not the password"));
        Assert.Equal(409, await ChangeAsync(ApiHost.AdminEmail.ToUpperInvariant(), ApiHost.Password));
        Assert.Equal(400, await ChangeAsync("nobody", ApiHost.Password));
        Assert.Equal(204, await ChangeAsync(email, ApiHost.Password));
        Assert.Equal(id, (await host.LoginAsync(email, Ct)).Id);

        async Task<int> ChangeAsync(string to, string password)
        {
            using var answer = await client.PutAsJsonAsync("/api/v1/auth/email", new { email = to, password }, Ct);
            return (int)answer.StatusCode;
        }
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_closed_account_signs_in_nowhere_and_all_that_it_owned_goes()
    {
        var host = await shared.HostAsync();
        var (id, token) = await host.RegisterAsync(Ct);
        using var client = host.Client(token);
        using MultipartFormDataContent form = new() { { new ByteArrayContent("\0no video"u8.ToArray()), "video", "a.mp4" } };
        using var uploaded = await client.PostAsync("/api/v1/videos/upload", form, Ct);
        var video = (await uploaded.JsonAsync()).GetProperty("id").GetGuid();
        using var begun = await client.PostAsJsonAsync("/api/v1/uploads/initiate", new { filename = "a.mp4", total_size = 10 }, Ct);
        Assert.Equal(HttpStatusCode.Created, begun.StatusCode);
        using var hook = await client.PostAsJsonAsync(
            "/api/v1/webhooks",
            new { url = "https://a.example", events = new { job_started = true } },
            Ct
        );
        Assert.Equal(HttpStatusCode.Created, hook.StatusCode);
        using var wrong = await client.PostAsJsonAsync("/api/v1/auth/close", new { password = "not the password" }, Ct);
        Assert.Equal(HttpStatusCode.Unauthorized, wrong.StatusCode);
        using var closed = await client.PostAsJsonAsync("/api/v1/auth/close", new { password = ApiHost.Password }, Ct);
        Assert.Equal(HttpStatusCode.NoContent, closed.StatusCode);
        Assert.Equal(401, await StatusAsync(host, "Authorization", $"Bearer {token}"));
        await Poll.UntilAsync(
            () => _store.ScalarAsync<long>("select count(*) from users where id = $1", id),
            left => left == 0,
            TimeSpan.FromSeconds(60),
            "the end of the account's row"
        );
        using var gone = await host.Http.GetAsync($"/video/{video}/status", Ct);
        Assert.Equal(HttpStatusCode.NotFound, gone.StatusCode);
    }

    /// <summary>Someone who registers the configured admin's address first must not become the admin.</summary>
    [Fact]
    [Trait("Category", "Thorough")]
    public async Task The_configured_admin_s_address_is_his_whoever_had_it_before()
    {
        var (_, email, key) = await (await shared.HostAsync()).SignUpAsync(Ct, "the squatter's own");
        var host = await shared.HostAsync(("Accounts:AdminEmail", email));
        var login = await Poll.UntilAsync(
            () => host.LoginAsync(email, Ct),
            found => found.Token.Length > 0,
            TimeSpan.FromSeconds(30),
            "the admin's login"
        );
        using var admin = host.Client(login.Token);
        Assert.Equal(HttpStatusCode.OK, (await admin.GetAsync("/api/v1/users", Ct)).StatusCode);
        Assert.Equal(401, await StatusAsync(host, "X-API-Key", key));
        using var again = await host.Http.PostAsJsonAsync(
            "/api/v1/auth/register",
            new { email = email.ToUpperInvariant(), password = ApiHost.Password },
            Ct
        );
        await again.ProblemAsync(409, "email-taken");
    }

    private static async Task<int> StatusAsync(ApiHost host, string header, string credential)
    {
        using HttpRequestMessage request = new(HttpMethod.Get, "/api/v1/auth/me");
        request.Headers.TryAddWithoutValidation(header, credential);
        using var answer = await host.Http.SendAsync(request, Ct);
        return (int)answer.StatusCode;
    }

    [Fact]
    public async Task An_account_makes_50_keys_and_not_one_more_however_many_it_asks_for_at_once()
    {
        var host = await shared.HostAsync();
        using var client = host.Client((await host.RegisterAsync(Ct)).Token);
        var answers = await Task.WhenAll(
            Enumerable.Range(0, 80).Select(i => client.PostAsJsonAsync("/api/v1/api-keys", new { name = $"key {i}" }, Ct))
        );
        Assert.Equal(
            (50, 30),
            (
                answers.Count(answer => answer.StatusCode == HttpStatusCode.Created),
                answers.Count(answer => answer.StatusCode == HttpStatusCode.Conflict)
            )
        );
    }
}
