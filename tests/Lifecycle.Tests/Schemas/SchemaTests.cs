using Lifecycle.Store.Database;
using Npgsql;
using VideoPlatform.Data;
using VideoPlatform.Migrations;

namespace Lifecycle.Tests.Schemas;

/// <summary>Compares the migrated databases with the files that describe them.</summary>
public sealed class SchemaTests(Servers servers)
{
    private const string Command = "UPDATE_SCHEMA=1 ./test SchemaTests";

    /// <summary>Tables that name a video, an account or a stream, or refer to a table that does.</summary>
    private const string Owned = """
        with recursive owned as (
            select attrelid as id from pg_attribute
            where attname ~ '^(video|owner|user|account|actor|stream)_ids?$' or attrelid in ('videos'::regclass, 'users'::regclass)
            union select conrelid from pg_constraint join owned on confrelid = owned.id)
        select relname::text from owned join pg_class c on c.oid = id where relkind = 'r' and relnamespace = 'public'::regnamespace
        """;

    [Theory]
    [InlineData("videodb", "docs/developing/schema.sql")]
    [InlineData("storagedb", "docs/chunk-store/schema.sql")]
    public async Task The_committed_schema_is_what_the_migrations_make(string name, string file)
    {
        await using var source = await CreateAsync(PlatformDatabase.All.Single(each => each.Name == name));
        var schema = await DescribeAsync(source, name);
        if (Environment.GetEnvironmentVariable("UPDATE_SCHEMA") == "1")
        {
            await File.WriteAllTextAsync(Repository.PathOf(file), schema, Ct);
        }

        Assert.True(schema == await File.ReadAllTextAsync(Repository.PathOf(file), Ct), $"{file} is outdated. Run: {Command}");
    }

    [Theory]
    [InlineData("videodb", "docs/developing/schema.sql")]
    [InlineData("storagedb", "docs/chunk-store/schema.sql")]
    public async Task The_committed_schema_loads_into_an_empty_database(string name, string file)
    {
        var schema = await File.ReadAllTextAsync(Repository.PathOf(file), Ct);
        await using var source = NpgsqlDataSource.Create(await MigratedDatabase.CreateEmptyAsync(servers.Postgres, Ct));

        await source.ExecuteAsync(schema, [], Ct);

        // Postgres names constraints and nests conditions in its own way, so the lines are counted.
        Assert.Equal(schema.AsSpan().Count('\n'), (await DescribeAsync(source, name)).AsSpan().Count('\n'));
    }

    [Fact]
    public async Task Each_table_of_a_video_or_an_account_declares_what_deletion_transfer_and_backup_do()
    {
        await using var source = await CreateAsync(PlatformDatabase.Videos);

        Assert.Empty(await UndeclaredAsync());
        Assert.Equal(await NamesAsync("true"), [.. TableRules.All.Keys.Concat(TableRules.Unowned).Order(StringComparer.Ordinal)]);
        Assert.All(await NamesAsync("relpersistence = 'u'"), table =>
            Assert.NotEqual("saved", TableRules.All.GetValueOrDefault(table)?.Backup)
        );

        await source.ExecuteAsync("create table notes (job uuid references jobs)", [], Ct);
        Assert.Equal(["notes"], await UndeclaredAsync());

        async Task<IEnumerable<string>> UndeclaredAsync() =>
            (await source.ListAsync(Owned, [], row => row.GetString(0), Ct)).Except(TableRules.All.Keys, StringComparer.Ordinal);

        Task<List<string>> NamesAsync(string condition) =>
            source.ListAsync(
                $"""
                select relname::text from pg_class where relnamespace = 'public'::regnamespace and relkind = 'r' and {condition}
                order by relname
                """,
                [],
                row => row.GetString(0),
                Ct
            );
    }

    [Fact]
    public void Each_statement_for_an_event_is_embedded_and_lies_beside_its_declaration()
    {
        var files = TableRules.FilesNamed("on_*.sql").ToList();
        var assembly = typeof(TableEvent).Assembly;
        var embedded = assembly.GetManifestResourceNames().Where(name => name.StartsWith("on_", StringComparison.Ordinal));

        Assert.Equal(
            files.Select(File.ReadAllText).Order(StringComparer.Ordinal),
            embedded.Select(assembly.ReadSql).Order(StringComparer.Ordinal)
        );
        Assert.All(files, file => Assert.True(File.Exists(Path.Combine(Path.GetDirectoryName(file)!, "tables.md")), file));
    }

    [Fact]
    public void Each_declared_export_and_erasure_has_a_statement()
    {
        var (exports, erasures) = (TableEvents.StatementsOf(TableEvent.Export), TableEvents.StatementsOf(TableEvent.Forgetting));
        string[] details = ["lti_sessions", "webhook_deliveries", "webhook_attempts", "restream_targets"];
        Assert.All(TableRules.All.Where(table => table.Value.Export != "-" && !details.Contains(table.Key)), table =>
            Assert.Contains(exports, sql => sql.Contains($" {table.Key} ", StringComparison.Ordinal))
        );
        Assert.All(TableRules.All.Where(table => table.Value.Erasure != "-" && table.Key != "audit_log"), table =>
            Assert.Contains(erasures, sql => sql.Contains($" {table.Key} ", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task The_trash_keeps_every_table_that_a_deleted_playlist_channel_or_group_takes_along()
    {
        await using var source = await CreateAsync(PlatformDatabase.Videos);
        var forgotten = await source.ListAsync(
            """
            with recursive lost (id) as (
                select unnest('{playlists,channels,groups}'::regclass[])::oid
                union select conrelid from pg_constraint join lost on confrelid = lost.id and confdeltype = 'c')
            select distinct conrelid::regclass::text from pg_constraint join lost on confrelid = lost.id
            where strpos(pg_get_functiondef('move_to_trash'::regproc), '''' || conrelid::regclass) = 0
            """,
            [],
            row => row.GetString(0),
            Ct
        );
        Assert.Equal(["lti_sessions"], forgotten); // a new launch makes another
    }

    private static async Task<string> DescribeAsync(NpgsqlDataSource source, string name)
    {
        var query = await File.ReadAllTextAsync(Repository.PathOf("tests/Lifecycle.Tests/Schemas/describe.sql"), Ct);
        var head =
            $"-- The schema of {name} after all migrations, for reading. Generated by: {Command}\nset check_function_bodies = off;\n";
        return string.Join('\n', [head, .. await source.ListAsync(query, [], row => row.GetString(0), Ct)]);
    }

    private async Task<NpgsqlDataSource> CreateAsync(PlatformDatabase kind) =>
        NpgsqlDataSource.Create(await MigratedDatabase.CreateAsync(servers.Postgres, kind, Ct));
}
