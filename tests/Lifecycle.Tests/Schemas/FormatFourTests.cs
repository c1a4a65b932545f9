using Microsoft.Extensions.Logging;
using Npgsql;
using VideoPlatform.Data;
using VideoPlatform.Migrations;

namespace Lifecycle.Tests.Schemas;

/// <summary>Migrates rows of format 3. <c>./test --soak Upgrade</c> does it with the release's own programs.</summary>
public sealed class FormatFourTests(Servers servers)
{
    private const string Rows = """
        insert into videos (id, state, version, visibility, client) values (gen_random_uuid(), 'READY', 1, 'internal', 'sender');
        insert into jobs (id, video_id, state, version, kind, later_kind, edit)
        select gen_random_uuid(), id, 'paused', job.* from videos,
            (values (0, 'edge', 'subtitles', null), (2, 'ingest', 'ingest', 'optimize'), (3, 'ingest', 'ingest', 'trim')) job;
        insert into tasks (id, job_id, video_id, kind, ordinal, state, priority, job_sequence, owner)
        select gen_random_uuid(), id, video_id, 'plan', 0, 'runnable', 0, sequence, case edit when 'optimize' then 'idle' else 'sender' end
        from jobs;
        """;

    [Fact]
    public async Task It_waits_for_older_services_stores_the_truth_and_then_refuses_them()
    {
        var database = await OlderSchema.CreateAsync(servers, last: 50);
        await using var source = NpgsqlDataSource.Create(database);
        await source.ExecuteAsync(Rows, [], Ct);
        await using var older = NpgsqlDataSource.Create($"{database};Application Name=Streaming.Api;Pooling=false");
        var session = await older.OpenConnectionAsync(Ct);
        LogLines log = new();
        using var logs = LoggerFactory.Create(logging => logging.AddProvider(log));

        var migrating = PlatformDatabase.Videos.MigrateAsync(source, logs, Ct);
        await Poll.UntilAsync(
            () => log.All,
            lines => lines.Any(line => line.Contains("older release: Streaming.Api", StringComparison.Ordinal)),
            Timely.Within(30),
            "the wait"
        );
        Assert.False(migrating.IsCompleted);
        await session.DisposeAsync();
        await migrating.WaitAsync(Timely.Within(30), Ct);

        Assert.Equal(
            ["subtitles f t sender f t", "optimize t f sender t t", "ingest f t sender f t"],
            await source.ListAsync(
                """
                select concat_ws(' ', j.kind, j.is_idle, j.sends_webhooks, t.owner, t.is_idle, t.run_after <= now())
                from jobs j join tasks t on t.job_id = j.id order by j.version
                """,
                [],
                row => row.GetString(0),
                Ct
            )
        );
        Assert.Equal("internal", await source.ScalarAsync<string>("update videos set privacy = privacy returning privacy", [], Ct));
        await using var service = NpgsqlDataSource.Create(MigratedDatabase.As(database, "upload_api"));
        Assert.Contains("restore the backup", await RefusalAsync("select name, checksum from schema_migrations"), StringComparison.Ordinal);
        Assert.Contains("does not exist", await RefusalAsync("select v.visibility = 'private' from videos v"), StringComparison.Ordinal);

        async Task<string> RefusalAsync(string sql) =>
            (await Assert.ThrowsAsync<PostgresException>(() => service.ExecuteAsync(sql, [], Ct))).MessageText;
    }

    [Fact]
    public async Task An_old_link_opens_its_owner_s_videos_and_only_an_unchanged_invited_address_is_verified()
    {
        await using var source = NpgsqlDataSource.Create(await OlderSchema.CreateAsync(servers, last: 50));
        await source.ExecuteAsync(
            """
            insert into users (id, email, password_hash, role)
            select gen_random_uuid(), unnest('{Invited,changed,registered}'::text[]), '', 'user';
            insert into audit_log (action, resource_id, details)
            select 'user.create', id, '{"by":"invitation"}' from users where email <> 'registered';
            insert into audit_log (action, resource_id) select 'user.change_email', id from users where email = 'changed';
            insert into videos (id, state, owner_id, title) select id, 'READY', id, email from users;
            insert into playlists (id, owner_id, title, video_ids)
            select id, id, 'Cells', array(select id from videos) from users where email = 'registered';
            insert into signing_keys (id, owner_id, name, public_key) select id, id, '', '' from playlists;
            insert into share_links (id, playlist_id, secret_hash, expires_at) select id, id, '', 'infinity' from playlists;
            """,
            [],
            Ct
        );
        using LoggerFactory logs = new();
        await PlatformDatabase.Videos.MigrateAsync(source, logs, Ct);

        const string Linked = "select string_agg(title, ' ') from linked_videos join videos on id = video_id";
        Assert.Equal("registered", await source.ScalarAsync<string>(Linked, [], Ct));
        Assert.Equal("invited", await source.ScalarAsync<string>("select string_agg(verified_email, ' ') from users", [], Ct));
    }
}
