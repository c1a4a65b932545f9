using System.Text.Json;
using Lifecycle.Contracts.Jobs;
using Lifecycle.Contracts.Videos;
using Lifecycle.Store.Chunks;
using Lifecycle.Store.Database;
using Lifecycle.Store.Edge;
using Lifecycle.Store.Live;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Tasks;
using Lifecycle.Store.Uploads;
using Lifecycle.Store.Videos;
using Lifecycle.Tests.Webhooks;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Npgsql;
using VideoPlatform.Data;
using VideoPlatform.Management.Monitoring;
using VideoPlatform.Management.Videos;

namespace Lifecycle.Tests;

/// <summary>
/// Tests that statements do not get slower as finished videos accumulate. The real code runs on a filled database, and auto_explain sends
/// the executed plan of every statement as a notice, also of those in triggers and cascades.
/// </summary>
public sealed class LargeTablesTests(Servers servers)
{
    /// <summary>Rows that a node of a plan may read. Lists count up to 1,000 videos; large tables have 5,000 rows or more.</summary>
    private const int MaxRows = 1500;

    private const string Explain = """
        do $$
        declare setting text;
        begin
            foreach setting in array array[
                'session_preload_libraries = auto_explain', 'auto_explain.log_min_duration = 0', 'auto_explain.log_analyze = on',
                'auto_explain.log_timing = off', 'auto_explain.log_nested_statements = on', 'auto_explain.log_format = json',
                'auto_explain.log_level = notice']
            loop
                execute format('alter database %I set %s', current_database(), setting);
            end loop;
        end $$
        """;

    private const string Old = "00000000-0000-0000-0000-000000000064";

    /// <summary>The statements that look for copies which must leave the chunk store, by a part of their text.</summary>
    private static readonly string[] _copyChecks =
    [
        "select e.video_id from edge_copies e join videos v",
        "c.withdrawn_at is null and not (v.privacy",
        "(v.state = 'DELETED' or c.withdrawn_at is not null)",
    ];

    private static readonly string[] _lists =
    [
        "videos",
        "videos?status=failed",
        "videos?status=processing",
        "videos?status=deleted",
        "videos?status=taken_down",
        "usage",
        "videos?sort=created_at",
        "videos?sort=title",
        "videos?sort=-updated_at",
        "videos?q=zebra",
        "videos?q=zebra&sort=relevance",
        "videos?tag=none",
        "videos?scope=shared&views=true",
        "videos?q=zebra&scope=findable",
        $"videos?q=holiday&sort=title&video_ids={Old}",
        "courses?q=zebra",
        "videos?q=zebras.mp4&scope=own_and_public",
        "videos?q=zebra&sort=title&scope=own_and_public",
        $"videos?sort=title&after={Old}~YQ",
        $"videos?after={Old}",
        "jobs",
        "jobs?status=failed",
        "jobs?status=cancelled",
        "jobs?status=queued",
        $"jobs?after={Old}",
        "dlq",
        "uploads",
        "upload-tokens",
        "public/videos?q=zebra",
        "auth/me",
    ];

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task No_statement_reads_more_than_a_few_rows_of_a_large_table()
    {
        using LogLines log = new();
        await using var store = await servers.CreateStoreAsync(Ct);
        await using var unwatched = NpgsqlDataSource.Create(store.ConnectionStrings["ConnectionStrings:videodb"]!);
        await using var filling = await unwatched.OpenConnectionAsync(Ct);
        await filling.ExecuteAsync(Explain, [], Ct);
        await using var host = await ApiHost.StartAsync(
            store,
            builder => builder.Services.AddLiveStore().AddStreamStore(),
            TestAccount.Nearby
        );
        var large = await TestAccount.RegisterAsync(host, Ct);
        var small = await TestAccount.RegisterAsync(host, Ct);
        var admin = await TestAccount.AdminAsync(host, Ct);
        var webhook = await large.HookAsync("http://127.0.0.1:1", Ct, "job_completed", "job_progress");
        await filling.ExecuteAsync(FinishedVideos.Sql(videos: 10_000, historyRows: 3), [], Ct);
        Watch(log, store.Get<IOptionsMonitor<LoggerFilterOptions>>(), store.Get<ILoggerFactory>());
        Watch(log, host.Get<IOptionsMonitor<LoggerFilterOptions>>(), host.Get<ILoggerFactory>());

        foreach (var account in (TestAccount[])[large, small, admin])
        {
            foreach (var list in _lists)
            {
                await account.GetAsync($"/api/v1/{list}", Ct);
            }
        }

        await large.GetAsync($"/api/v1/webhooks/{webhook}/deliveries", Ct);
        await large.GetAsync($"/api/v1/webhooks/{webhook}/deliveries?status=failed", Ct);
        for (var i = 0; i < 8; i++) // Postgres can change to a generic plan after five executions
        {
            await LiveThroughAsync(store, large);
        }

        await store.Get<UploadStore>().StoredBytesAsync(Ct);
        await host.Get<StreamStore>().ListAsync(new(All: false, OwnerId: admin.Id), null, 20, Ct);
        await store.ExecuteAsync("delete from videos where id = $1", Guid.Parse(Old)); // as after a failed upload, with every cascade
        await store.ExecuteAsync("update restorable_videos set until = now()");
        await RunPassesAsync(store, host);

        var plans = log.All.Where(line => line.Contains("\"Query Text\"", StringComparison.Ordinal)).Select(Parse).ToList();
        foreach (var part in (string[])[.. _copyChecks, "with page as", "insert into task_runs", "DELETE FROM ONLY \"public\".\"tasks\""])
        {
            Assert.Contains(plans, plan => plan.Statement.Contains(part, StringComparison.Ordinal));
        }

        var excessive = plans
            .Where(plan => plan.Most.Rows > MaxRows)
            .DistinctBy(plan => plan.Statement)
            .Select(plan => $"{plan.Most.Node} read {plan.Most.Rows} rows for:\n{plan.Statement}")
            .ToList();
        Assert.True(excessive.Count == 0, string.Join('\n', excessive));
    }

    /// <summary>Postgres plans again as long as it expects a parameter's value to allow a better plan.</summary>
    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_list_of_a_large_account_is_not_planned_for_each_request()
    {
        await using var store = await servers.CreateStoreAsync(Ct);
        await using var host = await ApiHost.StartAsync(store, _ => { }, TestAccount.Nearby);
        var large = await TestAccount.RegisterAsync(host, Ct);
        await TestAccount.RegisterAsync(host, Ct);
        await using var database = NpgsqlDataSource.Create(
            $"{store.ConnectionStrings["ConnectionStrings:videodb"]};Maximum Pool Size=1;Max Auto Prepare=20;Auto Prepare Min Usages=1"
        );
        await database.ExecuteAsync(FinishedVideos.Sql(videos: 10_000, historyRows: 1), [], Ct);
        VideoLists lists = new(new(database, store.Get<OutboxSignal>(), store.Get<WebhookSignal>()));
        VideoFilter all = new(large.Id, VideoLifecycle.VisibleNames, VideoOrder.Newest);
        VideoFilter[] filters =
        [
            all,
            all with
            {
                States = ["FAILED"],
            },
            all with
            {
                Order = VideoOrder.Title,
            },
            all with
            {
                Search = new("'zebra':*", new HashSet<string>(), ["zebra"]),
            },
        ];
        foreach (var filter in filters.SelectMany(filter => Enumerable.Repeat(filter, 8)))
        {
            await lists.ListAsync(filter, null, 21, Ct);
        }

        const string Kept = "select generic_plans > 0 from pg_prepared_statements where statement like 'with page%'";
        Assert.Equal(filters.Select(_ => true), await database.ListAsync(Kept, [], row => row.GetBoolean(0), Ct));
    }

    [Fact]
    public async Task The_totals_equal_what_the_rows_add_up_to_before_and_after_folding()
    {
        await using var store = await servers.CreateStoreAsync(Ct);
        var (removed, deleted, restorable) = (await store.ReadyAsync(), await store.ReadyAsync(), await store.ReadyAsync());
        await store.UploadedAsync();
        await store.ExecuteAsync("""update jobs set output = '{"files":[{"bytes":100},{"bytes":200}]}' where state = 'completed'""");
        await store.ExecuteAsync("delete from videos where id = $1", removed);
        await store.Get<VideoStore>().DeleteAsync(deleted, Ct);
        await store.Get<VideoStore>().DeleteAsync(restorable, TimeSpan.FromHours(1), Ct);
        await store.ExecuteAsync("insert into workers (id, instance, slots) values ('worker-0', gen_random_uuid(), 1)");
        var statistics = store.Get<StatisticsReader>();

        await CheckAsync();
        await statistics.FoldTotalsAsync(Ct);
        await CheckAsync();
        Assert.Equal(4, await store.ScalarAsync<long>("select count(*) from totals"));

        async Task CheckAsync()
        {
            Assert.Equal(
                new Dictionary<JobState, long> { [JobState.Completed] = 2, [JobState.Queued] = 1 },
                (await statistics.ReadAsync(Ct)).Jobs
            );
            Assert.Equal(2, Assert.Single(await statistics.ReadWorkersAsync(Ct)).ProcessedJobs);
            Assert.Equal((2 * 10) + (2 * 300), await store.Get<UploadStore>().StoredBytesAsync(Ct));
        }
    }

    /// <summary>Uploads, processes, shows, deletes and restores a video, and deletes it again.</summary>
    private static async Task LiveThroughAsync(TestStore store, TestAccount owner)
    {
        var video = await store.UploadedAsync(owner.Id);
        var task = await store.ClaimAsync();
        await store.Get<TaskQueue>().RenewAsync(task, 0.5, Ct);
        await store.FinishAsync(task);
        await store.Get<VideoStore>().PublishedAsync(video, Ct);
        var path = $"/api/v1/videos/{video}";
        foreach (var each in (string[])[path, $"{path}/history", $"/api/v1/jobs/{task.JobId}", $"/api/v1/jobs?videoId={video}"])
        {
            await owner.GetAsync(each, Ct);
        }

        await store.Get<VideoStore>().DeleteAsync(video, TimeSpan.FromHours(1), Ct);
        await store.Get<VideoStore>().RestoreAsync(video, Ct);
        await store.Get<VideoStore>().DeleteAsync(video, TimeSpan.FromHours(1), Ct);
    }

    /// <summary>Runs every periodic pass of Upload.Api, and the statements of those of the workers and Live.Api.</summary>
    private static async Task RunPassesAsync(TestStore store, ApiHost host)
    {
        await host.RunPassesAsync();
        await store.ExecuteAsync("update sweeps set due = due - interval '1 day'");
        await store.Get<ObjectCleanup>().PassAsync(Ct);
        await store.Get<StalledWorkRecovery>().PassAsync(Ct);
        await store.Get<StalledWorkRecovery>().ForgetTurnsAsync(Ct);
        await store.Get<TaskQueue>().ClaimAsync("worker-0", ClaimRoom.Any, Ct);
        await store.Get<TaskQueue>().DepthAsync(Ct);
        await store.Get<TaskQueue>().HasWorkAsync(Ct);
        await store.Get<EdgeCopies>().ReconcileAsync(100, 10, Ct);
        await store.Get<EdgeCopies>().ListUnwantedAsync(10, Ct);
        await store.Get<ChunkUploads>().CountActiveAsync(Ct);
        await store.Get<ChunkUploads>().WithdrawPrivateAsync(10, Ct);
        await store.Get<ChunkUploads>().ListRemovableAsync(10, Ct);
        await host.Get<LiveStreamCleanup>().PassAsync(Ct);
        await host.Get<WorkflowStore>().IsAnyDueWithinAsync(TimeSpan.FromMinutes(1), Ct);
        await host.Get<WorkflowStore>().DueAsync(TimeSpan.FromMinutes(1), 10, Ct);
    }

    private static (string Statement, (long Rows, string Node) Most) Parse(string notice)
    {
        var plan = JsonElement.Parse(notice[notice.IndexOf('{', StringComparison.Ordinal)..]);
        return (plan.GetProperty("Query Text").GetString()!, Reads(plan.GetProperty("Plan")).DefaultIfEmpty().MaxBy(read => read.Rows));
    }

    /// <summary>The rows that each node has read from a table, with those that it discarded.</summary>
    private static IEnumerable<(long Rows, string Node)> Reads(JsonElement node)
    {
        var below = node.TryGetProperty("Plans", out var plans) ? plans.EnumerateArray().SelectMany(Reads) : [];
        var rows =
            (Number("Actual Rows") + Number("Rows Removed by Filter") + Number("Rows Removed by Index Recheck")) * Number("Actual Loops");
        return node.TryGetProperty("Relation Name", out var table)
            ? below.Append(((long)rows, $"{node.GetProperty("Node Type")} on {table}"))
            : below;

        double Number(string name) => node.TryGetProperty(name, out var number) ? number.GetDouble() : 0;
    }

    /// <summary>Collects the notices that Npgsql logs. Adding a provider applies the filter rules again.</summary>
    private static void Watch(LogLines log, IOptionsMonitor<LoggerFilterOptions> filters, ILoggerFactory loggers)
    {
        filters.CurrentValue.Rules.Add(new(null, "Npgsql.Connection", LogLevel.Debug, null));
        loggers.AddProvider(log);
    }
}
