using Lifecycle.Contracts.Jobs;
using Lifecycle.Contracts.Tasks;
using Lifecycle.Store.Analytics;
using Lifecycle.Store.Optimizing;
using Lifecycle.Store.Tasks;
using Lifecycle.Store.Versions;
using VideoPlatform.Management.Monitoring;
using VideoPlatform.Management.Usage;

namespace Backup.Tests.Editing;

/// <summary>Tests when videos are optimised, and what that must not disturb.</summary>
public sealed class IdleWorkTests(Studio studio) : IClassFixture<Studio>
{
    private static readonly ClaimRoom _room = new(1, 1, MaxJobs: 1);
    private static readonly OptimizationPolicy _watched = new(5, TimeSpan.Zero);

    private TestStore Store => studio.Store;

    private TaskQueue Queue => Store.Get<TaskQueue>();

    private TaskOutcomes Outcomes => Store.Get<TaskOutcomes>();

    [Fact]
    public async Task It_is_no_backlog_and_takes_no_place_or_share_from_uploads()
    {
        const string Served = "select sum(served) from turns";
        var video = await ReadyAsync();
        var job = (await studio.CallAsync(video, "POST /optimization", 202)).GetProperty("job");
        Assert.Equal("optimize", job.GetProperty("kind").GetString());
        Assert.Equal($"{job}", $"{(await studio.CallAsync(video, "POST /optimization", 202)).GetProperty("job")}");
        Assert.Equal(TimeSpan.Zero, (await new BacklogReader(Store.Database).ReadAsync(Ct))!.QueueAge);
        Assert.Equal(0, (await new StatisticsReader(Store.Database).ReadAsync(Ct)).In(JobState.Queued));
        Assert.Equal((0, true), (await Queue.DepthAsync(Ct), await Queue.HasWorkAsync(Ct)));
        Assert.Null((await Queue.ClaimAsync("worker-0", _room, Ct)).Task);

        var idle = await studio.ClaimAsync();
        var upload = await Studio.SendFormAsync(studio.Owner, SessionClient.Random(100), "urgent.mp4");
        var urgent = (await Queue.ClaimAsync("worker-0", _room, Ct)).Task!;
        Assert.Equal(upload, urgent.VideoId);
        var before = await Store.ScalarAsync<double>(Served);
        await Outcomes.PreemptAsync(idle, Ct);
        Assert.Equal(before, await Store.ScalarAsync<double>(Served));
        await Outcomes.PreemptAsync(urgent, Ct);
    }

    [Theory]
    [InlineData("unchanged")]
    [InlineData("failed")]
    [InlineData("none")]
    public async Task A_watched_video_is_tried_once(string status)
    {
        var video = await ReadyAsync();
        await Store.ExecuteAsync("insert into video_views values ($1, 4)", video);
        Assert.Null(await NextAsync(_watched));
        await Store.ExecuteAsync("update video_views set count = 5");
        Assert.Null(await NextAsync(_watched with { MinViews = null }));
        Assert.Null(await NextAsync(_watched with { Delay = TimeSpan.FromHours(1) }));
        Assert.Equal(video, await NextAsync(_watched));

        await Outcomes.CompletePlanAsync(await studio.ClaimAsync(), "{}", new([], null), Ct);
        await (
            status switch
            {
                "unchanged" => Outcomes.CompleteUnchangedAsync(await studio.ClaimAsync(), "no_gain", Ct),
                "failed" => Outcomes.FailAsync(
                    await studio.ClaimAsync(),
                    new(FailureCategory.Media, "Damaged.", null, IsPermanent: true),
                    Ct
                ),
                _ => (Task)studio.CallAsync(video, "DELETE /versions/2", 200),
            }
        );
        Assert.Equal(status, await StatusAsync(video));
        Assert.EndsWith("1 current", await studio.VersionsAsync(video), StringComparison.Ordinal);
        Assert.Equal("ready", (await studio.CallAsync(video, "GET", 200)).GetProperty("status").GetString());
        Assert.Null(await NextAsync(_watched));
    }

    [Fact]
    public async Task A_library_is_queued_one_video_at_a_time_for_a_worker_with_AV1()
    {
        await ReadyAsync();
        await ReadyAsync();
        await Store.ExecuteAsync(
            "insert into workers (id, instance, slots, busy, encoders, last_seen) "
                + "values ('av1', gen_random_uuid(), 1, 0, '{libsvtav1}', 'infinity')"
        );
        Assert.NotNull(await NextAsync(_watched with { MinViews = 0 }));
        await Store.ExecuteAsync("delete from workers");
        Assert.Null(await NextAsync(_watched with { MinViews = 0 }));
        var idle = _room with { FreeForIdleWork = 1 };
        Assert.Null((await Queue.ClaimAsync("worker-0", idle with { Encoders = ["libx264"] }, Ct)).Task);
        Assert.NotNull((await Queue.ClaimAsync("av1", idle with { Encoders = ["libsvtav1"] }, Ct)).Task);
    }

    [Theory]
    [InlineData("trim")]
    [InlineData("replace")]
    [InlineData("repair")]
    public async Task An_edit_wins_at_the_last_moment_and_its_version_is_optimised_as_the_owner_asked(string edit)
    {
        var video = await ReadyAsync();
        await studio.CallAsync(video, "POST /optimization", 202, new { normalize_loudness = true });
        await studio.PublishAsync(() =>
            edit switch
            {
                "trim" => studio.CallAsync(video, "PUT /trim", 202, new { start = 2 }),
                "replace" => studio.ReplaceAsync(video),
                _ => new VersionStore(Store.Database).EncodeAgainAsync(video, Ct),
            }
        );
        Assert.Equal("3 processing, 1 current", await studio.VersionsAsync(video));
        await studio.CallAsync(video, "POST /optimization", 409);
        var edited = await studio.PublishAsync();

        Assert.Equal(video, await NextAsync(_watched with { MinViews = null }));
        var task = await studio.ClaimAsync();
        Assert.Equal((edited.SourceKey, edited.Range), (task.SourceKey, task.Range));
        Assert.True((await new OptimizationStore(Store.Database).InputAsync(task, Ct)).Normalizes);
    }

    [Fact]
    public async Task The_most_watched_video_is_repaired_first_within_the_spare_room_and_before_it_is_optimised()
    {
        Guid[] videos = [await ReadyAsync(), await ReadyAsync(), await ReadyAsync()];
        await Task.WhenAll(videos.Select(studio.AgeAsync));
        await Store.ExecuteAsync("insert into video_views values ($1, 1), ($2, 9)", videos[0], videos[1]);
        await studio.ExpireAsync(TimeSpan.FromDays(-1));
        Assert.Null(await NextAsync(_watched));
        RepairJobs repairs = new(Store.Database);
        var before = await repairs.ProgressAsync(Ct);

        foreach (var video in new[] { videos[1], videos[0], videos[2] })
        {
            await repairs.StartNextAsync(maxSpareBytes: 1, Ct);
            Assert.Equal(video, (await studio.PublishAsync()).VideoId);
            await repairs.StartNextAsync(maxSpareBytes: 1, Ct);
            Assert.Null(await studio.ClaimAsync());
            await studio.CallAsync(video, "DELETE /versions/1", 200);
        }

        Assert.Equal((3, new RepairProgress(before.Repaired + 3, 0, 0)), (before.Remaining, await repairs.ProgressAsync(Ct)));
        Assert.Equal(("none", videos[1]), (await StatusAsync(videos[1]), await NextAsync(_watched)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Retention_continues_and_the_quota_is_not_used(bool isRepair)
    {
        var video = await ReadyAsync();
        var owner = await Store.ScalarAsync<Guid>("select owner_id from videos where id = $1", video);
        var before = await UsageAsync();
        await (isRepair ? studio.AgeAsync(video) : studio.CallAsync(video, "POST /optimization", 202));
        await new RepairJobs(Store.Database).StartNextAsync(long.MaxValue, Ct);
        await studio.PublishAsync();
        var after = await UsageAsync();
        Assert.Equal((before.Total + 8, before.Exempt + 8), (after.Total, after.Exempt));

        var today = await Store.ScalarAsync<DateOnly>("select (now() at time zone 'UTC')::date");
        var views = Enumerable
            .Range(1, 2)
            .ToDictionary(version => new ViewingKey(video, today, version), _ => new ViewingCounts { Views = 3 });
        await new ViewingStore(Store.Database).AddAsync(Guid.NewGuid(), 1, views, Ct);
        Assert.Equal(6, (await studio.CallAsync(video, "GET /analytics", 200)).GetProperty("retention").GetProperty("views").GetInt32());

        await Store.ExecuteAsync("insert into storage_quotas values ($1, $2)", owner, before.Total - before.Exempt - before.Deleted + 1);
        await studio.Owner.PostForJsonAsync($"/api/v1/videos/{video}/transcode", new { });

        async Task<UsedBytes> UsageAsync()
        {
            await Store.ExecuteAsync("update video_usage set due = now()");
            await new UsageMeter(Store.Database, studio.Platform.Objects).PassAsync(Ct);
            const string IsMeasured = "select coalesce(min(due) > now() + interval '1 day', true) from video_usage";
            await Poll.UntilAsync(() => Store.ScalarAsync<bool>(IsMeasured), Timely.Within(30), "Upload.Api's own measurement");
            return (await new UsageStore(Store.Database).TotalAsync(owner, Ct)).Bytes;
        }
    }

    private async Task<Guid> ReadyAsync()
    {
        await Store.ExecuteAsync("delete from video_views; delete from storage_quotas");
        return await studio.ReadyAsync();
    }

    private Task<Guid?> NextAsync(OptimizationPolicy policy) =>
        new OptimizationJobs(Store.Database).StartNextAsync(policy, ["libsvtav1"], Ct);

    private async Task<string?> StatusAsync(Guid video) =>
        (await studio.CallAsync(video, "GET /optimization", 200)).GetProperty("status").GetString();
}
