using Lifecycle.Tests.Groups;
using Lifecycle.Tests.Schemas;
using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;
using VideoPlatform.Data;
using VideoPlatform.Migrations;
using static Lifecycle.Tests.Access.AccessSteps;

namespace Lifecycle.Tests.Access;

public sealed class SetupTests(Servers servers)
{
    [Fact]
    public async Task An_admin_s_choice_of_who_can_register_holds_on_every_replica_unless_the_configuration_has_one()
    {
        await using var store = await servers.CreateStoreAsync(Ct);
        await using var host = await ApiHost.StartAsync(store, ("Accounts:Registration", "page"));
        await using var unset = await ApiHost.StartAsync(store);
        await using var configured = await ApiHost.StartAsync(store, ("Accounts:Registration", "invite"));
        using var admin = await host.AsAdminAsync();
        Assert.Equal("403 201 403", await RegisterAsync());

        await admin.ExpectAsync("PATCH site/setup", new { registration = " Open " }, "200");
        Assert.Equal("201 201 403", await RegisterAsync());
        Assert.Equal(0, await store.ScalarAsync<long>("select count(*) from used_features"));

        var token = await admin.InviteAsync(NewEmail());
        await admin.ExpectAsync("PATCH site/setup", new { registration = "closed" }, "200");
        Assert.Equal("403 403 403", await RegisterAsync());
        Assert.Equal("closed", (await unset.Http.ExpectAsync("GET auth/options", null, "200")).Field("registration"));
        await unset.Http.ExpectAsync("POST auth/join", new { token, ApiHost.Password }, "403 registration-closed");
        await unset.Http.ExpectAsync("POST /upload", null, "401 unauthorized");
        Assert.Equal(1, await store.ScalarAsync<long>("select count(*) from used_features"));

        using var overruled = await configured.AsAdminAsync();
        await overruled.ExpectAsync("PATCH site/setup", new { registration = "open" }, "403 forbidden");
        await admin.ExpectAsync("PATCH site/setup", new { registration = "page" }, "400 invalid-field");
        Assert.Contains("closed", $"{await admin.ExpectAsync("GET audit?action=site.set_up", null, "200")}", StringComparison.Ordinal);

        async Task<string> RegisterAsync()
        {
            var attempts = new[] { host, unset, configured }.Select(each =>
                each.Http.TryAsync("POST auth/register", new { email = NewEmail(), ApiHost.Password })
            );
            return string.Join(' ', (await Task.WhenAll(attempts)).Select(attempt => attempt.Outcome[..3]));
        }
    }

    [Fact]
    public async Task The_checklist_ticks_each_step_once_it_is_done()
    {
        await using var store = await servers.CreateStoreAsync(Ct);
        await using MailServer mail = new();
        await using var host = await ApiHost.StartAsync(store, [.. mail.Settings, ("Accounts:PublicUrl", "https://video.example")]);
        using var admin = await host.AsAdminAsync();
        Assert.Equal("[]", await DoneAsync());

        await admin.ExpectAsync("PATCH site", new { name = "School" }, "200");
        await admin.ExpectAsync("PATCH site/setup", new { registration = "invite" }, "200");
        await admin.ExpectAsync("POST system/test-mail", new { to = NewEmail() }, "200");
        await store.ExecuteAsync("update backup_status set has_failed = true");
        Assert.Equal("""["look","registration","mail"]""", await DoneAsync());

        await TestGroup.CreateAsync(host);
        await store.ExecuteAsync("update backup_status set succeeded_at = now()");
        Assert.Equal("""["look","registration","mail","class","backup"]""", await DoneAsync());

        async Task<string> DoneAsync() => (await admin.ExpectAsync("GET site/setup", null, "200")).Field("done");
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(1, false)]
    public async Task Progress_and_the_checklist_are_on_only_where_the_migration_finds_no_account(int accounts, bool isOn)
    {
        await using var source = NpgsqlDataSource.Create(await OlderSchema.CreateAsync(servers, 65));
        await source.ExecuteAsync(
            "insert into users (id, email, password_hash, role) select gen_random_uuid(), 'a@example.com', '', 'user' limit $1",
            [accounts],
            Ct
        );

        await PlatformDatabase.Videos.MigrateAsync(source, NullLoggerFactory.Instance, Ct);

        Assert.Equal(
            $"{isOn} {isOn}",
            await source.ScalarAsync<string>("select initcap(keeps_progress || ' ' || shows_checklist) from site", [], Ct)
        );
    }
}
