using Lifecycle.Store.Objects;
using Lifecycle.Store.Videos;
using Lifecycle.Tests.Schemas;
using Lifecycle.Tests.Webhooks;
using VideoPlatform.Management.Accounts;

namespace Lifecycle.Tests.Moderation;

public sealed partial class ModerationTests
{
    [Fact]
    public async Task A_transfer_and_both_deletions_do_what_the_data_model_declares()
    {
        var video = await ReadyAsync();
        using StringContent captions = new("00:00:00,100 --> 00:00:00,900\nA zebra\n");
        using var captioned = await _owner.Http.PutAsync($"/api/v1/videos/{video}/captions/en", captions, Ct);
        captioned.EnsureSuccessStatusCode();
        await SendAsync(_owner, "POST playlists", 201, new { title = "Zoo", video_ids = new[] { video } });
        await SendAsync(_owner, $"POST videos/{video}/optimization", 202);
        await _store.ExecuteAsync("insert into viewing_days values ($1, current_date, 1, '{1}')", video);
        var heir = await TestAccount.RegisterAsync(_host, Ct);
        await heir.HookAsync("https://example.com/hook", Ct, "job_failed");
        var (ofVideo, ofOwner) = (await TablesAsync(video, "video_id"), await TablesAsync(_owner.Id, "owner_id", "user_id"));
        Assert.Superset(new HashSet<string>(["captions", "jobs", "spoken_words", "video_sources", "viewing_days"]), ofVideo.ToHashSet());

        await SendAsync(_admin, $"POST users/{_owner.Id}/transfer", 200, new { to = $"{heir.Id}" });
        var ofHeir = await TablesAsync(heir.Id, "owner_id", "user_id");
        Assert.Empty(Declared(ofOwner, rules => rules.Transfer is "moved").Except(ofHeir));
        Assert.Empty(Declared(ofVideo, rules => rules.Transfer is "follows").Except(await TablesAsync(video, "video_id")));

        await _store.Get<VideoStore>().DeleteAsync(video, Ct);
        await _store.ExecuteAsync("update sweeps set due = due - interval '1 day'");
        await _store.Get<ObjectCleanup>().PassAsync(Ct);
        var left = await TablesAsync(video, "video_id");
        Assert.Empty(Declared(left, rules => rules.VideoDeleted is "removed"));
        Assert.Empty(Declared(ofVideo, rules => rules.VideoDeleted is "kept").Except(left));

        await SendAsync(_admin, $"DELETE users/{heir.Id}", 204);
        await _host.Get<ClosedAccounts>().PassAsync(Ct);
        Assert.Empty(Declared(await TablesAsync(heir.Id, "owner_id", "user_id"), rules => rules.AccountDeleted is "removed" or "erased"));
        heir.Http.Dispose();

        static IEnumerable<string> Declared(List<string> tables, Func<TableRules, bool> rule) =>
            tables.Where(table => rule(TableRules.All[table]));
    }

    /// <summary>Lists the tables that have the id in one of these columns.</summary>
    private Task<List<string>> TablesAsync(Guid id, params string[] columns) =>
        _store.QueryAsync(
            """
            with columns as materialized (
                select table_name, column_name from information_schema.columns
                where table_schema = 'public' and column_name = any($2) and data_type = 'uuid'
                    and table_name in (select tablename from pg_tables))
            select table_name::text from columns
            where query_to_xml(format('select 1 from %I where %I = %L', table_name, column_name, $1), false, true, '')::text <> ''
            """,
            row => row.GetString(0),
            id,
            columns
        );
}
