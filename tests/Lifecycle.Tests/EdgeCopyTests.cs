using Lifecycle.Contracts;
using Lifecycle.Contracts.Chunks;
using Lifecycle.Contracts.Jobs;
using Lifecycle.Contracts.Tasks;
using Lifecycle.Store.Edge;
using Lifecycle.Store.Tasks;
using Lifecycle.Store.Videos;

namespace Lifecycle.Tests;

/// <summary>Which videos get an edge copy, by their owner's choice or by popularity, and when copies are replaced or removed.</summary>
public sealed class EdgeCopyTests(SharedStore shared) : IClassFixture<SharedStore>, IAsyncLifetime
{
    private const int Batch = 50;

    private readonly TestStore _store = shared.Store;

    private EdgeCopies Copies => _store.Get<EdgeCopies>();

    private TaskOutcomes Outcomes => _store.Get<TaskOutcomes>();

    public ValueTask InitializeAsync() => shared.EmptyAsync();

    public ValueTask DisposeAsync() => default;

    [Fact]
    public async Task A_copy_that_is_asked_for_is_placed_once_and_shown()
    {
        var video = await _store.UploadedAsync();
        Assert.Equal(TransitionOutcome.NotAllowed, await Copies.SetAsync(video, isWanted: true, Ct)); // nothing to copy yet
        Assert.Equal(TransitionOutcome.Missing, await Copies.SetAsync(Guid.NewGuid(), isWanted: true, Ct));
        await _store.FinishAsync(await _store.ClaimAsync());
        Assert.Equal(EdgeState.None, await StateAsync(video));

        Assert.Equal(TransitionOutcome.Moved, await Copies.SetAsync(video, isWanted: true, Ct));
        Assert.Equal(TransitionOutcome.Moved, await Copies.SetAsync(video, isWanted: true, Ct));
        await Copies.ReconcileAsync(null, Batch, Ct);
        Assert.Equal(EdgeState.Placing, await StateAsync(video));
        var task = await _store.ClaimAsync();
        Assert.Equal((JobKind.Edge, TaskKind.Finalize, 1), (task.Job, task.Kind, task.Version));
        Assert.NotNull(await Copies.CatalogueAsync(task.JobId, Ct));
        Assert.Equal(RunEnd.Committed, await Outcomes.CompleteJobAsync(task, Ct));
        Assert.Equal(EdgeState.Ready, await StateAsync(video));
        Assert.Equal(task.JobId, (await _store.Get<VideoStore>().PublishedAsync(video, Ct))!.EdgeCopy);
        var served = (await _store.Get<VideoStore>().ServedAmongAsync([video], Ct))[video];
        Assert.Equal((1, task.JobId), (served.Version, served.EdgeCopy));
        Assert.Null((await _store.Get<TaskQueue>().ClaimAsync("worker-0", ClaimRoom.Any, Ct)).Task);
        Assert.Empty(await Copies.ListUnwantedAsync(Batch, Ct));
    }

    [Fact]
    public async Task A_copy_that_is_refused_is_removed_once_nobody_works_on_it()
    {
        var video = await _store.ReadyAsync();
        await Copies.SetAsync(video, isWanted: true, Ct);
        var task = await _store.ClaimAsync();
        Assert.Equal(TransitionOutcome.Moved, await Copies.SetAsync(video, isWanted: false, Ct));
        Assert.Equal(EdgeState.None, await StateAsync(video));
        Assert.Empty(await Copies.ListUnwantedAsync(Batch, Ct)); // the task can still be placing chunks
        Assert.Equal(HeartbeatResponse.Stop, await _store.Get<TaskQueue>().RenewAsync(task, 0, Ct));
        Assert.Null(await Copies.CatalogueAsync(task.JobId, Ct));
        await Outcomes.PreemptAsync(task, Ct);
        Assert.Equal([task.JobId], await Copies.ListUnwantedAsync(Batch, Ct));
        await Copies.DeleteRowAsync(task.JobId, Ct);
        Assert.Empty(await Copies.ListUnwantedAsync(Batch, Ct));
    }

    [Fact]
    public async Task A_copy_that_failed_is_begun_anew_under_another_id_when_it_is_asked_for_again()
    {
        var video = await _store.ReadyAsync();
        await Copies.SetAsync(video, isWanted: true, Ct);
        var task = await _store.ClaimAsync();
        await Outcomes.FailAsync(task, new(FailureCategory.Media, "Too long.", null, IsPermanent: true), Ct);
        Assert.Equal(EdgeState.Failed, await StateAsync(video));
        await Copies.ReconcileAsync(popularViews: 1, Batch, Ct);
        Assert.Equal(EdgeState.Failed, await StateAsync(video)); // no automatic retry

        await Copies.SetAsync(video, isWanted: true, Ct);
        Assert.Equal(EdgeState.Placing, await StateAsync(video));
        Assert.NotEqual(task.JobId, (await _store.ClaimAsync()).JobId);
        Assert.Equal([task.JobId], await Copies.ListUnwantedAsync(Batch, Ct));
        // A replay would place the copy that is being removed.
        Assert.Empty(await _store.QueryAsync("select id from dead_letters", row => row.GetGuid(0)));
    }

    [Fact]
    public async Task Popular_videos_get_a_copy_unless_their_owner_has_refused()
    {
        var (popular, unpopular, refused) = (await _store.ReadyAsync(), await _store.ReadyAsync(), await _store.ReadyAsync());
        await Copies.SetAsync(refused, isWanted: false, Ct);
        await Copies.AddViewsAsync(
            new Dictionary<Guid, long>
            {
                [popular] = 60,
                [unpopular] = 99,
                [refused] = 500,
                [Guid.NewGuid()] = 7,
            },
            Ct
        );
        await Copies.AddViewsAsync(new Dictionary<Guid, long> { [popular] = 40 }, Ct);
        await Copies.ReconcileAsync(null, Batch, Ct);
        Assert.Equal(
            (EdgeState.None, EdgeState.None, EdgeState.None),
            (await StateAsync(popular), await StateAsync(unpopular), await StateAsync(refused))
        );
        await Copies.ReconcileAsync(popularViews: 100, Batch, Ct);
        Assert.Equal(
            (EdgeState.Placing, EdgeState.None, EdgeState.None),
            (await StateAsync(popular), await StateAsync(unpopular), await StateAsync(refused))
        );
        await Copies.SetAsync(popular, isWanted: false, Ct);
        await Copies.ReconcileAsync(popularViews: 100, Batch, Ct);
        Assert.Equal(EdgeState.None, await StateAsync(popular));
    }

    [Fact]
    public async Task A_new_version_gets_a_copy_of_its_own_and_a_deleted_video_none()
    {
        var video = await _store.ReadyAsync();
        var first = await PlacedAsync(video);
        await _store.ExecuteAsync(
            """
            with made as (
                insert into video_versions (video_id, version, catalogue, conformance, media)
                select video_id, 2, catalogue, conformance, media from video_versions where video_id = $1)
            update videos set version = 2 where id = $1
            """,
            video
        );
        Assert.Equal(EdgeState.Placing, await StateAsync(video));
        Assert.Null((await _store.Get<VideoStore>().PublishedAsync(video, Ct))!.EdgeCopy);
        await Copies.ReconcileAsync(null, Batch, Ct);
        Assert.Equal([first], await Copies.ListUnwantedAsync(Batch, Ct));
        var task = await _store.ClaimAsync();
        Assert.Equal(2, task.Version);
        await Outcomes.CompleteJobAsync(task, Ct);
        Assert.Equal(EdgeState.Ready, await StateAsync(video));

        Assert.Equal(TransitionOutcome.Moved, await _store.Get<VideoStore>().DeleteAsync(video, Ct));
        await Copies.ReconcileAsync(null, Batch, Ct);
        Assert.Equal(new[] { first, task.JobId }.Order(), (await Copies.ListUnwantedAsync(Batch, Ct)).Order());
    }

    [Theory]
    [InlineData("delete from edge_copies where video_id = $1")] // as after a restore from a backup
    [InlineData("update edge_copies set is_wanted = false where video_id = $1")]
    [InlineData("update videos set privacy = 'private' where id = $1", "update videos set privacy = 'public' where id = $1")]
    public async Task A_wanted_copy_is_placed_again_however_it_was_lost_and_then_no_longer_looked_for(params string[] changes)
    {
        var video = await _store.ReadyAsync();
        var first = await PlacedAsync(video);
        foreach (var change in changes)
        {
            await _store.ExecuteAsync(change, video);
            await Copies.ReconcileAsync(null, Batch, Ct);
            Assert.Equal(0, await _store.ScalarAsync<long>("select count(*) from missing_copies"));
        }

        Assert.NotEqual(first, (await _store.ClaimAsync()).JobId);
    }

    [Fact]
    public async Task A_copy_that_was_deleted_at_the_chunk_store_is_placed_anew()
    {
        var video = await _store.ReadyAsync();
        var first = await PlacedAsync(video);
        await Copies.MarkLostAsync(Guid.NewGuid(), Ct);
        Assert.Equal(EdgeState.Ready, await StateAsync(video));
        await Copies.MarkLostAsync(first, Ct);
        await Copies.MarkLostAsync(first, Ct);
        await Copies.ReconcileAsync(null, Batch, Ct);
        Assert.Equal(EdgeState.Placing, await StateAsync(video));
        Assert.NotEqual(first, (await _store.ClaimAsync()).JobId);
    }

    private async Task<EdgeState> StateAsync(Guid video) => (await _store.Get<VideoStore>().FindAsync(video, Ct))!.Edge;

    private async Task<Guid> PlacedAsync(Guid video)
    {
        await Copies.SetAsync(video, isWanted: true, Ct);
        var task = await _store.ClaimAsync();
        Assert.Equal(RunEnd.Committed, await Outcomes.CompleteJobAsync(task, Ct));
        return task.JobId;
    }
}
