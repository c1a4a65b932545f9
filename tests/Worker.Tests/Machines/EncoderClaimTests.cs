using Lifecycle.Contracts.Tasks;
using Lifecycle.Store.Tasks;

namespace Worker.Tests.Machines;

/// <summary>Tests a pool whose workers have different builds of ffmpeg.</summary>
public sealed class EncoderClaimTests(Servers servers)
{
    [Fact]
    public async Task A_worker_neither_claims_nor_makes_room_for_a_task_whose_encoder_it_lacks()
    {
        await using var store = await servers.CreateStoreAsync(Ct);
        var (queue, source) = (store.Get<TaskQueue>(), await Sources.WriteAsync([1], "bin"));
        var webm = await store.UploadAsync(source);
        PlannedWork work = new([1], Audio: 1) { VideoEncoders = ["libsvtav1"], AudioEncoders = ["libopus"] };
        await store.Get<TaskOutcomes>().CompletePlanAsync((await ClaimAsync())!, "{}", work, Ct);
        Assert.Null(await ClaimAsync("libx264", "aac"));

        var later = await store.UploadAsync(source);
        var running = (await ClaimAsync("libx264", "aac"))!;
        Assert.Equal(later, running.VideoId);

        // The waiting tasks become those of an owner whose turn it is.
        await store.ExecuteAsync("update turns set served = 1000");
        await store.ExecuteAsync("insert into turns (owner, served) values ('new', 0)");
        await store.ExecuteAsync("update tasks set owner = 'new', run_after = now() - interval '1 min' where video_id = $1", webm);
        Assert.Equal(HeartbeatResponse.Continue, await queue.RenewAsync(running, 0, Ct));
        await store.ExecuteAsync("update tasks set needs = '{aac}' where kind = 'audio'");
        Assert.Equal(HeartbeatResponse.Stop, await queue.RenewAsync(running, 0, Ct));

        Assert.Equal(TaskKind.Chunk, (await ClaimAsync("libx264", "libsvtav1"))?.Kind);
        Assert.Equal(TaskKind.Audio, (await ClaimAsync("aac"))?.Kind);

        async Task<ClaimedTask?> ClaimAsync(params string[] encoders) =>
            (await queue.ClaimAsync("worker-0", new(1, 1, 10) { Encoders = encoders }, Ct)).Task;
    }
}
