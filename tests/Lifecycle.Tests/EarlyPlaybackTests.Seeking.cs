using Lifecycle.Contracts.Media;
using Lifecycle.Contracts.Tasks;
using Lifecycle.Store.Tasks;

namespace Lifecycle.Tests;

/// <summary>What a viewer's request for a missing segment does to the queue.</summary>
public sealed partial class EarlyPlaybackTests
{
    private static readonly OutlinedTrack _small = new("360p", "avc1.64001e", 1, [6, 6, 6, 6, 6, 6], [2, 3, 4, 4, 5, 6])
    {
        Video = new(640, 360, 25),
    };

    private static readonly OutlinedTrack _large = _small with { Name = "720p" };

    [Fact]
    public async Task A_video_is_seekable_from_its_plan_until_it_is_ready()
    {
        var video = await _store.UploadedAsync(_owner.Id);
        Assert.Null(await PlayableAsync(video, "seekable"));
        await OutlineAsync();
        Assert.Equal($"/stream/{video}/manifest?seekable=1", await PlayableAsync(video, "seekable"));
        Assert.Null(await PlayableAsync(video));
        await _store.FinishAsync(await _store.ClaimAsync());
        Assert.Null(await PlayableAsync(video, "seekable"));
        Assert.Equal(0, await _store.ScalarAsync<long>("select count(*) from outlines"));
    }

    [Fact]
    public async Task A_wanted_task_and_the_next_come_first_and_return_to_their_place_with_what_they_have_made()
    {
        await _store.UploadedAsync(_owner.Id);
        var job = await OutlineAsync();
        await WantAsync(job, _small, 2);
        await WantAsync(job, _small, 3);
        var (wanted, next) = (await _store.ClaimAsync(), await _store.ClaimAsync());
        Assert.Equal([(4, true), (5, false)], [(wanted.Ordinal, wanted.IsAwaited), (next.Ordinal, next.IsAwaited)]);
        Assert.Equal(["360p"], wanted.WantedTracks);

        await Outcomes.CompleteWantedAsync(wanted, "[1]", Segment(wanted, "360p"), Ct);
        await WantAsync(job, _small, 2); // from a replica that has not seen the segment yet
        await WantAsync(job, _small with { Name = "unplanned" }, 2);
        Assert.Equal(2, (await _store.ClaimAsync()).Ordinal);
        await WantAsync(job, _large, 2);
        var again = await _store.ClaimAsync();
        Assert.Equal((4, 1, "[1]"), (again.Ordinal, again.Attempt, again.EarlierOutput));
    }

    [Fact]
    public async Task Viewers_take_neither_the_turn_nor_the_worker_of_another_owner()
    {
        await _store.UploadedAsync(_owner.Id);
        var job = await OutlineAsync();
        await _store.ClaimAsync("own");
        Assert.Null(await ExtraAsync("own"));

        var other = await _store.UploadedAsync(client: "other");
        await _store.ExecuteAsync("update turns set served = served + 1000 where owner = $1", $"{_owner.Id}");
        await WantAsync(job, _small, 2);
        Assert.Null(await ExtraAsync("own"));
        Assert.Equal(other, (await _store.ClaimAsync("shared")).VideoId);
        Assert.Null(await ExtraAsync("shared"));
        Assert.Equal(4, (await ExtraAsync("own"))?.Ordinal);
        Assert.Null(await ExtraAsync("own")); // no request waits for the next one

        async Task<ClaimedTask?> ExtraAsync(string worker) =>
            (await _store.Get<TaskQueue>().ClaimAsync(worker, new(0, 1, 10) { Extra = [TaskKind.Chunk] }, Ct)).Task;
    }

    /// <summary>The request keeps waiting, however slow the test is.</summary>
    private async Task WantAsync(Guid job, OutlinedTrack track, int segment)
    {
        await Videos.WantAsync(job, track, segment, Ct);
        await _store.ExecuteAsync("update tasks set awaited_until = awaited_until + interval '1 hour'");
    }

    private async Task<Guid> OutlineAsync()
    {
        var plan = await _store.ClaimAsync();
        PlannedWork work = new([1, 1, 1, 1, 1], null, Probe: Probe) { Outline = new(1, 6, [_large, _small], null) };
        await Outcomes.CompletePlanAsync(plan, "{}", work, Ct);
        return plan.JobId;
    }
}
