using Lifecycle.Contracts.Tasks;
using Lifecycle.Store.Tasks;

namespace Lifecycle.Tests;

/// <summary>Owners take turns at the pool, however many tasks each has queued, and with any priority.</summary>
public sealed class TurnTests(Servers servers) : IAsyncLifetime
{
    private TestStore _store = null!;

    public async ValueTask InitializeAsync() => _store = await servers.CreateStoreAsync(Ct);

    public ValueTask DisposeAsync() => _store.DisposeAsync();

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Ten_owners_with_one_to_a_hundred_videos_have_each_a_turn_within_one_round()
    {
        int[] queued = [100, 1, 10, 40, 3, 1, 20, 1, 10, 5];
        Dictionary<Guid, int> ownerOf = [];
        foreach (var (owner, videos) in queued.Index())
        {
            for (var i = 0; i < videos; i++)
            {
                ownerOf[await _store.UploadedAsync(client: $"client {owner}")] = owner;
            }
        }

        // Each run uses up its owner's credit of 60 s.
        List<int> served = [];
        for (var i = 0; i < 30; i++)
        {
            var task = await _store.ClaimAsync();
            served.Add(ownerOf[task.VideoId]);
            await _store.ExecuteAsync("update tasks set started_at = now() - interval '61 s' where id = $1", task.TaskId);
            await _store.Get<TaskOutcomes>().FailAsync(task, new(FailureCategory.Media, "no good", null, IsPermanent: true), Ct);
        }

        Assert.Equal(Enumerable.Range(0, 10), served.Take(10).Order());
        Assert.Equal([0, 2, 3, 4, 6, 8, 9], served.Skip(10).Take(7).Order()); // the owners with more than one video
    }

    [Fact]
    public async Task Who_comes_new_goes_before_who_has_just_been_served_and_who_was_away_gains_nothing()
    {
        var first = await _store.UploadedAsync(client: "many");
        await _store.UploadedAsync(client: "many");
        await _store.UploadedAsync(client: "many");
        await RunAsync(first, seconds: 600);
        var other = await _store.UploadedAsync(client: "few");
        await RunAsync(other, seconds: 5);
        await RunAsync(null, seconds: 600);
        var again = await _store.UploadedAsync(client: "few");
        await RunAsync(again, seconds: 5);
        Assert.InRange(
            await _store.ScalarAsync<double>("select max(served) - min(served) from turns where owner in ('many', 'few')"),
            0,
            1300
        );
    }

    [Fact]
    public async Task A_run_goes_back_once_for_who_has_had_nothing_yet()
    {
        for (var i = 0; i < 4; i++)
        {
            await _store.UploadedAsync(client: "many");
        }

        await RunAsync(null, seconds: 60);
        var queue = _store.Get<TaskQueue>();
        var older = await _store.ClaimAsync();
        var newer = await _store.ClaimAsync("worker-1");
        Assert.Equal(HeartbeatResponse.Continue, await queue.RenewAsync(newer, 0, Ct));

        var video = await _store.UploadedAsync(client: "few");
        await _store.UploadedAsync(client: "few");
        await _store.ExecuteAsync("update tasks set run_after = now() - interval '2 s' where owner = 'few'");
        Assert.Equal(HeartbeatResponse.Continue, await queue.RenewAsync(older, 0, Ct));
        Assert.Equal(HeartbeatResponse.Stop, await queue.RenewAsync(newer, 0, Ct));
        await _store.Get<TaskOutcomes>().PreemptAsync(newer, Ct);
        var few = await _store.ClaimAsync("worker-1");
        Assert.Equal(video, few.VideoId);
        Assert.Equal(HeartbeatResponse.Continue, await queue.RenewAsync(older, 0, Ct)); // an owner with a running task has to wait

        // The next new owner stops the older run. A task is stopped only once.
        await _store.Get<TaskOutcomes>().CompleteFinalAsync(few, new("{}", "{}", "{}"), Ct);
        await RunAsync(null, seconds: 1);
        var again = await _store.ClaimAsync("worker-1");
        Assert.Equal(newer.TaskId, again.TaskId);
        await _store.UploadedAsync(client: "third");
        await _store.ExecuteAsync("update tasks set run_after = now() - interval '2 s' where owner = 'third'");
        Assert.Equal(HeartbeatResponse.Continue, await queue.RenewAsync(again, 0, Ct));
        Assert.Equal(HeartbeatResponse.Stop, await queue.RenewAsync(older, 0, Ct));
    }

    [Fact]
    public async Task What_only_wants_finishing_goes_before_every_turn()
    {
        await _store.UploadedAsync(client: "many");
        var outcomes = _store.Get<TaskOutcomes>();
        await outcomes.CompletePlanAsync(await _store.ClaimAsync(), "{}", PlannedWork.Of(1, audio: false), Ct);
        var chunk = await _store.ClaimAsync();
        await _store.ExecuteAsync("update tasks set started_at = now() - interval '600 s' where id = $1", chunk.TaskId);
        await _store.UploadedAsync(client: "few");
        await outcomes.CompletePartAsync(chunk, "{}", null, Ct);
        Assert.Equal(TaskKind.Finalize, (await _store.ClaimAsync()).Kind);
    }

    /// <summary>Claims one task, makes it last this many seconds, and ends it.</summary>
    /// <param name="expected">The video whose turn it is, or <see langword="null"/> for any.</param>
    private async Task RunAsync(Guid? expected, int seconds)
    {
        var task = await _store.ClaimAsync();
        Assert.Equal(expected ?? task.VideoId, task.VideoId);
        await _store.ExecuteAsync(
            "update tasks set started_at = now() - make_interval(secs => $2) where id = $1",
            task.TaskId,
            (double)seconds
        );
        await _store.Get<TaskOutcomes>().FailAsync(task, new(FailureCategory.Media, "no good", null, IsPermanent: true), Ct);
    }
}
