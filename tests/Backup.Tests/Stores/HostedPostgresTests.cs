using Aspire.Hosting.ApplicationModel;
using Aspire.Hosting.Testing;
using Npgsql;
using VideoPlatform.Data;
using VideoPlatform.Migrations;

namespace Backup.Tests.Stores;

/// <summary>Postgres as providers offer it. Roles belong to a whole server, so most of these tests start their own.</summary>
public sealed class HostedPostgresTests(Servers servers)
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    [Trait("Category", "Stores")]
    public async Task Without_a_superuser_a_platform_is_migrated_backed_up_and_restored(bool isPooled)
    {
        await using OwnServer postgres = new("postgres");
        await postgres.StartHostedAsync();
        if (isPooled)
        {
            await postgres.ExecuteAsync("create database postgres"); // each attempt at a missing one would wait for its timeout
        }

        await using var pooler = Pooler(postgres, "session");
        await pooler.StartAsync();
        await Preflights.ExpectAsync("postgres", postgres.Owner, 0, "Warnings: 0.");
        var owner = isPooled ? pooler.Owner : postgres.Owner;
        await OwnServer.MigrateAsync(owner);
        await Preflights.ExpectAsync("postgres", owner, 0);
        await using var platform = await TestPlatform.StartAsync(servers, owner);
        Assert.Equal("10s", await platform.Store.ScalarAsync<string>("show idle_in_transaction_session_timeout"));
        var (kept, _, _) = await platform.ReadyAsync();
        await platform.SucceedAsync("backup", platform.Folder("backup"));
        await platform.Store.ExecuteAsync("delete from videos");
        using HttpClient uploads = new() { BaseAddress = await platform.StartUploadsAsync() };
        await using (NpgsqlConnection administrator = new($"{postgres.Superuser};Database=videodb"))
        {
            await administrator.OpenAsync(Ct);
            var (exitCode, output) = await platform.RunAsync("restore", platform.Folder("backup"), "--replace");
            Assert.True(exitCode == 1 && output.Contains("cannot end the sessions of postgres", StringComparison.Ordinal), output);
        }

        await platform.SucceedAsync("restore", platform.Folder("backup"), "--replace");

        await using var restored = NpgsqlDataSource.Create($"{owner};Database=videodb");
        Assert.Equal([kept], await restored.ListAsync("select id from videos", [], row => row.GetGuid(0), Ct));
        await FailoverTests.UntilUploadedAsync(uploads);

        await postgres.StopAsync();
        Assert.True(Outages.IsOutage(await Assert.ThrowsAnyAsync<NpgsqlException>(() => restored.ExecuteAsync("select 1", [], Ct))));
    }

    [Fact]
    [Trait("Category", "Stores")]
    public async Task The_preflight_names_missing_rights_and_a_pooler_in_transaction_mode()
    {
        await using OwnServer postgres = new("postgres");
        await postgres.StartHostedAsync();
        await postgres.ExecuteAsync("alter role owner nocreatedb nocreaterole");
        await postgres.ExecuteAsync("create database videodb owner owner");
        await Preflights.ExpectAsync("postgres", postgres.Owner, 1, "account CREATEROLE", "Create the database storagedb", "Failed: 2.");
        await Preflights.ExpectAsync("postgres", $"{postgres.Owner};Password=wrong", 1, "Check Username, Password");
        await using var pooler = Pooler(postgres, "transaction");
        await pooler.StartAsync();
        await Preflights.ExpectAsync("videodb", $"{pooler.Owner};Database=videodb", 1, "pool_mode to session");
    }

    [Fact]
    [Trait("Category", "Stores")]
    public async Task Connection_strings_replace_the_servers_of_the_AppHost_and_no_service_gets_the_owner_s_password()
    {
        await using OwnServer postgres = new("postgres");
        await postgres.StartHostedAsync();
        await using var run = await AppHostRun.CreateAsync(
            [
                $"--ConnectionStrings:postgres={postgres.Owner}",
                $"--ConnectionStrings:messaging={servers.RabbitMQ}",
                $"--ConnectionStrings:storage={servers.Storage};Bucket=t{Guid.NewGuid():N}",
            ],
            builder =>
                builder.KeepOnly([
                    "migrations",
                    "upload-api-1",
                    .. builder.Resources.Where(each => each is not (ProjectResource or { Name: "gateway" })).Select(each => each.Name),
                ]),
            Ct
        );
        Assert.Equal(["upload-api-1"], run.Running);
        await run.StartAsync(Ct);
        using var uploads = run.Application.CreateHttpClient("upload-api-1");
        await FailoverTests.UntilUploadedAsync(uploads);
        Assert.True(run.Application.ResourceNotifications.TryGetCurrentState("upload-api-1", out var service));
        Assert.DoesNotContain(
            OwnServer.Password,
            await File.ReadAllTextAsync($"/proc/{service.Pid}/environ", Ct),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task The_preflight_passes_on_a_database_in_use() =>
        await Preflights.ExpectAsync(
            "videodb",
            await MigratedDatabase.CreateAsync(servers.Postgres, PlatformDatabase.Videos, Ct),
            0,
            "ok       log in with a new role"
        );

    /// <summary>Roles have no triggers, so a function that hides <c>format</c> raises Neon's error.</summary>
    [Fact]
    public async Task A_server_that_refuses_a_verifier_gets_the_password()
    {
        var database = await MigratedDatabase.CreateAsync(servers.Postgres, PlatformDatabase.Videos, Ct);
        await using var source = NpgsqlDataSource.Create($"{database};Search Path=public,pg_catalog");
        await source.ExecuteAsync(
            """
            create sequence refusals;
            create function format(text, text, text) returns text language plpgsql as $$ begin
                if $3 like 'SCRAM%' and nextval('refusals') > 0 then
                    raise internal_error using message = 'Neon only supports being given plaintext passwords';
                end if;
                return pg_catalog.format($1, $2, $3);
            end $$
            """,
            [],
            Ct
        );
        var role = $"r{Guid.NewGuid():N}";
        await PlatformDatabase.SetRoleAsync(source, role, MigratedDatabase.RolePassword, Ct);
        await using var service = NpgsqlDataSource.Create(MigratedDatabase.As(database, role));
        Assert.Equal(role, await service.ScalarAsync<string>("select current_user::text", [], Ct));
        Assert.Equal(2, await source.ScalarAsync<long>("select nextval('refusals')", [], Ct));
    }

    private static OwnServer Pooler(OwnServer postgres, string mode)
    {
        var accounts = PlatformDatabase
            .All.SelectMany(database => database.Roles)
            .Select(role => $"\"{role}\" \"{MigratedDatabase.RolePassword}\"")
            .Append($"\"owner\" \"{OwnServer.Password}\"");
        return new("pgbouncer", ("SERVER_PORT", $"{postgres.Port}"), ("POOL_MODE", mode), ("ACCOUNTS", string.Join('\n', accounts)));
    }
}
