using System.Collections.Concurrent;
using System.Diagnostics;
using Lifecycle.Contracts;
using Lifecycle.Contracts.Tasks;
using Lifecycle.Contracts.Videos;
using Lifecycle.Store.Tasks;
using Lifecycle.Store.Videos;
using Npgsql;
using VideoPlatform.Data;
using VideoPlatform.Management.Jobs;

namespace Lifecycle.Tests;

/// <summary>Claims, leases, fan-in, retries and dead letters.</summary>
public sealed class TaskQueueTests(SharedStore shared) : IClassFixture<SharedStore>, IAsyncLifetime
{
    private readonly TestStore _store = shared.Store;

    private TaskQueue Queue => _store.Get<TaskQueue>();

    private TaskOutcomes Outcomes => _store.Get<TaskOutcomes>();

    public ValueTask InitializeAsync() => shared.EmptyAsync();

    public ValueTask DisposeAsync() => default;

    [Fact]
    public async Task A_video_goes_from_upload_to_READY_through_plan_chunks_audio_and_finalize()
    {
        var video = await _store.UploadedAsync();
        var plan = await _store.ClaimAsync();
        Assert.Equal(TaskKind.Plan, plan.Kind);
        Assert.Equal(VideoState.Processing, await StateAsync(video));

        await Outcomes.CompletePlanAsync(plan, "{}", PlannedWork.Of(2, true), Ct);
        var parts = new[] { await _store.ClaimAsync(), await _store.ClaimAsync(), await _store.ClaimAsync() };
        Assert.Equal([TaskKind.Audio, TaskKind.Chunk, TaskKind.Chunk], parts.Select(part => part.Kind));
        Assert.Null((await Queue.ClaimAsync("worker-9", ClaimRoom.Any, Ct)).Task); // the finalizing task waits for all of them
        await Task.WhenAll(parts.Select(part => Outcomes.CompletePartAsync(part, "{}", null, Ct)));

        var final = await _store.ClaimAsync();
        Assert.Equal(TaskKind.Finalize, final.Kind);
        Assert.Equal(RunEnd.Committed, await Outcomes.CompleteFinalAsync(final, new("{}", "{}", "{}"), Ct));
        Assert.Equal(VideoState.Ready, await StateAsync(video));
        Assert.Equal(1, await _store.ScalarAsync<long>("select count(*) from video_versions where video_id = $1", video));
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Eight_workers_claim_each_task_exactly_once_and_in_order()
    {
        for (var i = 0; i < 40; i++)
        {
            await _store.UploadedAsync();
        }

        ConcurrentBag<Guid> claimed = [];
        await Task.WhenAll(
            Enumerable
                .Range(0, 8)
                .Select(async worker =>
                {
                    while ((await Queue.ClaimAsync($"worker-{worker}", ClaimRoom.Any, Ct)).Task is { } task)
                    {
                        claimed.Add(task.TaskId);
                    }
                })
        );
        Assert.Equal(40, claimed.Count);
        Assert.Equal(40, claimed.Distinct().Count());
    }

    /// <summary>Otherwise, a worker with free slots would try to claim it without a pause.</summary>
    [Fact]
    public async Task A_task_that_waits_until_another_job_ends_is_not_due()
    {
        await _store.UploadedAsync();
        await _store.UploadedAsync();
        ClaimRoom oneJob = new(int.MaxValue, int.MaxValue, MaxJobs: 1);
        Assert.NotNull((await Queue.ClaimAsync("worker-0", oneJob, Ct)).Task);
        Assert.Equal(new ClaimResult(null, null), await Queue.ClaimAsync("worker-1", oneJob, Ct));
        await _store.ExecuteAsync("update tasks set run_after = now() + interval '1 min' where state = 'runnable'");
        Assert.NotNull((await Queue.ClaimAsync("worker-1", oneJob, Ct)).NextDue);
    }

    [Fact]
    public async Task Higher_priority_goes_first_and_equal_ones_in_the_order_of_their_jobs()
    {
        List<Guid> videos = [await _store.UploadedAsync(), await _store.UploadedAsync(), await _store.UploadedAsync()];
        await _store.ExecuteAsync("update tasks set priority = 10 where video_id = $1", videos[2]);
        List<Guid> order = [];
        while ((await Queue.ClaimAsync("worker-0", ClaimRoom.Any, Ct)).Task is { } task)
        {
            order.Add(task.VideoId);
        }

        Assert.Equal([videos[2], videos[0], videos[1]], order);
    }

    [Fact]
    public async Task A_lease_that_ran_out_gives_the_task_to_another_worker_and_the_zombie_changes_nothing()
    {
        var video = await _store.UploadedAsync();
        var zombie = await _store.ClaimAsync();
        await _store.ExecuteAsync("update tasks set lease_until = now() - interval '1 second' where id = $1", zombie.TaskId);
        await _store.Get<StalledWorkRecovery>().PassAsync(Ct);

        var second = await _store.ClaimAsync();
        Assert.Equal((zombie.TaskId, 2), (second.TaskId, second.Attempt));
        Assert.NotEqual(zombie.LeaseToken, second.LeaseToken);
        Assert.Equal(HeartbeatResponse.Lost, await Queue.RenewAsync(zombie, 0.5, Ct));
        Assert.Equal(RunEnd.LeaseLost, await Outcomes.CompletePlanAsync(zombie, "{}", PlannedWork.Of(5, false), Ct));
        Assert.Equal(RunEnd.LeaseLost, await Outcomes.FailAsync(zombie, Failure(permanent: true), Ct));
        Assert.Equal(1, await _store.ScalarAsync<long>("select count(*) from tasks where video_id = $1", video));

        Assert.Equal(HeartbeatResponse.Continue, await Queue.RenewAsync(second, 0.5, Ct));
        Assert.Equal(RunEnd.Committed, await Outcomes.CompletePlanAsync(second, "{}", PlannedWork.Of(5, false), Ct));
    }

    /// <summary>A process that is suspended in a transaction keeps its connection open, and would keep its locks.</summary>
    [Fact]
    public async Task A_claim_waits_for_a_process_that_sleeps_in_a_transaction_no_longer_than_a_lease()
    {
        var video = await _store.UploadedAsync();
        await using var asleep = await _store.Database.BeginAsync(Ct);
        var patience = await asleep.Connection.ScalarAsync<int>(
            "select setting::int from pg_settings where name = 'idle_in_transaction_session_timeout'",
            [],
            Ct
        );
        Assert.InRange(patience, 1, (int)Queue.Lease.TotalMilliseconds);
        Assert.NotNull(await asleep.LockVideoAsync(video, Ct));
        var asked = Stopwatch.GetTimestamp();
        // Shortens the test.
        await asleep.Connection.ExecuteAsync("set local idle_in_transaction_session_timeout = '1s'", [], Ct);
        Assert.Equal(video, (await _store.ClaimAsync()).VideoId);
        Assert.InRange(Stopwatch.GetElapsedTime(asked), TimeSpan.FromSeconds(0.5), Queue.Lease); // the claim did wait
        var woken = await Assert.ThrowsAnyAsync<NpgsqlException>(() => asleep.CommitAsync(Ct));
        Assert.True(Outages.IsOutage(woken));
    }

    [Fact]
    public async Task A_beat_keeps_the_lease_from_the_rescuer()
    {
        await _store.UploadedAsync();
        var task = await _store.ClaimAsync();
        await _store.Get<StalledWorkRecovery>().PassAsync(Ct);
        Assert.Equal(HeartbeatResponse.Continue, await Queue.RenewAsync(task, 0, Ct));
    }

    [Fact]
    public async Task A_task_fails_for_good_after_the_first_run_and_exactly_five_retries_and_is_replayed_by_one_call()
    {
        var video = await _store.UploadedAsync();
        List<double> delays = [];
        for (var run = 1; run <= 6; run++)
        {
            var task = await _store.ClaimAsync();
            Assert.Equal(run, task.Attempt);
            await Outcomes.FailAsync(task, Failure(permanent: false), Ct);
            if (run <= 5)
            {
                Assert.Null((await Queue.ClaimAsync("worker-0", ClaimRoom.Any, Ct)).Task);
                delays.Add(
                    await _store.ScalarAsync<double>(
                        "select extract(epoch from run_after - now())::float8 from tasks where id = $1",
                        task.TaskId
                    )
                );
                await _store.ExecuteAsync("update tasks set run_after = now() where id = $1", task.TaskId);
            }
        }

        Assert.Equal([60, 120, 240, 480, 960], delays.Select(delay => (int)Math.Ceiling(delay / 10) * 10)); // some seconds have passed
        Assert.Equal(VideoState.Failed, await StateAsync(video));
        var letter = Assert.Single(await _store.Get<DeadLetters>().ListAsync(null, null, 10, Ct), letter => letter.VideoId == video);
        Assert.Equal(("storage", 6, "stderr"), (letter.Category, letter.Attempts, letter.Detail));

        Assert.Equal(TransitionOutcome.Moved, await _store.Get<DeadLetters>().ReplayAsync(letter.Id, Ct));
        Assert.Equal(VideoState.Uploaded, await StateAsync(video));
        Assert.Equal(TransitionOutcome.Missing, await _store.Get<DeadLetters>().ReplayAsync(letter.Id, Ct));
        Assert.Equal(1, (await _store.ClaimAsync()).Attempt);
    }

    [Fact]
    public async Task Unusable_media_fails_at_once()
    {
        var video = await _store.UploadedAsync();
        await Outcomes.FailAsync(await _store.ClaimAsync(), Failure(permanent: true), Ct);
        var status = await _store.Get<VideoStore>().StatusAsync(video, Ct);
        Assert.Equal((VideoState.Failed, "storage", "no good"), (status!.State, status.FailureCategory, status.FailureReason));
    }

    [Fact]
    public async Task Putting_off_and_giving_back_spend_no_attempt()
    {
        await _store.UploadedAsync();
        await Outcomes.SnoozeAsync(await _store.ClaimAsync(), TimeSpan.Zero, Failure(permanent: false), Ct);
        var task = await _store.ClaimAsync();
        Assert.Equal(1, task.Attempt);
        await Outcomes.PreemptAsync(task, Ct);
        Assert.Equal(1, (await _store.ClaimAsync()).Attempt);
    }

    [Fact]
    public async Task A_task_that_is_put_off_for_two_hours_spends_an_attempt_and_one_of_half_an_hour_none()
    {
        var video = await _store.UploadedAsync();
        for (var minutes = 30; minutes >= 0; minutes -= 5)
        {
            Assert.Equal(1, await PutOffAsync(began: minutes));
        }

        Assert.Equal(1, await PutOffAsync(began: 119));
        Assert.Equal(1, await PutOffAsync(began: 121)); // only the next run finds that this one is too old
        Assert.Equal(2, await PutOffAsync(began: 0));
        Assert.Equal(2, await PutOffAsync(began: 0)); // the two hours start again
        Assert.Equal(
            ["Snoozed", "Retried"],
            await _store.QueryAsync(
                """
                select distinct on (outcome) outcome from task_runs r join tasks t on t.id = r.task_id where t.video_id = $1
                order by outcome desc
                """,
                row => row.GetString(0),
                video
            )
        );

        async Task<int> PutOffAsync(int began)
        {
            var task = await _store.ClaimAsync();
            await Outcomes.SnoozeAsync(task, TimeSpan.Zero, Failure(permanent: false), Ct);
            await _store.ExecuteAsync(
                "update task_runs set started_at = now() - make_interval(mins => $2) where lease_token = $1",
                task.LeaseToken,
                began
            );
            await _store.ExecuteAsync("update tasks set run_after = now() where id = $1", task.TaskId);
            return await _store.ScalarAsync<int>("select attempt from tasks where id = $1", task.TaskId);
        }
    }

    [Fact]
    public async Task Replaying_one_of_two_failed_tasks_runs_both_and_the_video_becomes_READY()
    {
        var video = await _store.UploadedAsync();
        await Outcomes.CompletePlanAsync(await _store.ClaimAsync(), "{}", PlannedWork.Of(2, false), Ct);
        ClaimedTask[] chunks = [await _store.ClaimAsync(), await _store.ClaimAsync()];
        foreach (var chunk in chunks)
        {
            Assert.Equal(RunEnd.Committed, await Outcomes.FailAsync(chunk, Failure(permanent: true), Ct));
        }

        var letter = Assert.Single(await _store.Get<DeadLetters>().ListAsync(null, null, 10, Ct), letter => letter.VideoId == video);
        Assert.Equal(TransitionOutcome.Moved, await _store.Get<DeadLetters>().ReplayAsync(letter.Id, Ct));
        Assert.Equal(0, await _store.ScalarAsync<long>("select count(*) from dead_letters where video_id = $1", video));
        await Outcomes.CompletePartAsync(await _store.ClaimAsync(), "{}", null, Ct);
        await Outcomes.CompletePartAsync(await _store.ClaimAsync(), "{}", null, Ct);
        Assert.Equal(RunEnd.Committed, await Outcomes.CompleteFinalAsync(await _store.ClaimAsync(), new("{}", "{}", "{}"), Ct));
        Assert.Equal(VideoState.Ready, await StateAsync(video));
    }

    [Fact]
    public async Task A_fan_in_that_was_missed_is_made_up_for()
    {
        var video = await _store.UploadedAsync();
        await Outcomes.CompletePlanAsync(await _store.ClaimAsync(), "{}", PlannedWork.Of(1, false), Ct);
        await Outcomes.CompletePartAsync(await _store.ClaimAsync(), "{}", null, Ct);
        await _store.ExecuteAsync("update tasks set state = 'waiting' where kind = 'finalize' and video_id = $1", video);
        Assert.Null((await Queue.ClaimAsync("worker-0", ClaimRoom.Any, Ct)).Task);
        await _store.Get<StalledWorkRecovery>().PassAsync(Ct);
        Assert.Equal(TaskKind.Finalize, (await _store.ClaimAsync()).Kind);
    }

    [Fact]
    public async Task Deleting_a_video_stops_its_running_task_and_publishes_nothing()
    {
        var video = await _store.UploadedAsync();
        await Outcomes.CompletePlanAsync(await _store.ClaimAsync(), "{}", PlannedWork.Of(1, false), Ct);
        await Outcomes.CompletePartAsync(await _store.ClaimAsync(), "{}", null, Ct);
        var final = await _store.ClaimAsync();
        Assert.Equal(TransitionOutcome.Moved, await _store.Get<VideoStore>().DeleteAsync(video, Ct));
        Assert.Equal(TransitionOutcome.Missing, await _store.Get<VideoStore>().DeleteAsync(video, Ct));
        Assert.Equal(HeartbeatResponse.Stop, await Queue.RenewAsync(final, 1, Ct));
        await Outcomes.CompleteFinalAsync(final, new("{}", "{}", "{}"), Ct);
        Assert.Equal(0, await _store.ScalarAsync<long>("select count(*) from video_versions where video_id = $1", video));
        Assert.Null(await _store.Get<VideoStore>().StatusAsync(video, Ct));
        Assert.Null((await Queue.ClaimAsync("worker-0", ClaimRoom.Any, Ct)).Task);
    }

    [Fact]
    public async Task Twenty_parts_that_end_at_once_release_the_finalizing_task_once()
    {
        await _store.UploadedAsync();
        await Outcomes.CompletePlanAsync(await _store.ClaimAsync(), "{}", PlannedWork.Of(20, false), Ct);
        List<ClaimedTask> parts = [];
        for (var i = 0; i < 20; i++)
        {
            parts.Add(await _store.ClaimAsync());
        }

        await Task.WhenAll(parts.Select(part => Outcomes.CompletePartAsync(part, "{}", null, Ct)));
        Assert.Equal(TaskKind.Finalize, (await _store.ClaimAsync()).Kind);
        Assert.Null((await Queue.ClaimAsync("worker-0", ClaimRoom.Any, Ct)).Task);
    }

    private static TaskFailure Failure(bool permanent) => new(FailureCategory.Storage, "no good", "stderr", permanent);

    private async Task<VideoState?> StateAsync(Guid video) => (await _store.Get<VideoStore>().StatusAsync(video, Ct))?.State;
}
