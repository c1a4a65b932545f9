using System.Diagnostics;
using Testing.Media;

namespace EndToEnd.Tests.ChunkStore;

/// <summary>Tests that no request waits longer than the hedge delay for a hung node (SIGSTOP).</summary>
public sealed class HungNode(Platform platform)
{
    [Fact]
    [Trait("Category", "Long")]
    public async Task An_upload_takes_at_most_two_seconds_longer_and_playback_does_not_stall()
    {
        var source = await Sources.ClipAsync(
            "hung",
            "mp4",
            Sources.Picture("25", 40),
            Sources.Sine(40),
            "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -c:a aac"
        );
        await Pool.IdleAsync(platform);
        var (_, usual) = await DistributeAsync(source);
        await Pool.IdleAsync(platform);
        await using var node = await StoppedProcesses.StopAsync(platform, "storage-node-1");

        // Immediately, while the node is still listed as healthy. Once it is known to be down, it gets no requests.
        var (video, hung) = await DistributeAsync(source);
        Assert.True(
            hung - usual <= TimeSpan.FromSeconds(2),
            $"{usual.TotalSeconds:0.0} s without, {hung.TotalSeconds:0.0} s with a hung node"
        );

        using var player = platform.Client("smart-client");
        var began = Stopwatch.GetTimestamp();
        var bytes = await player.GetByteArrayAsync($"/api/stream/{video}", Ct);
        Assert.NotEmpty(bytes);
        Assert.True(Stopwatch.GetElapsedTime(began) < TimeSpan.FromSeconds(40), "the stream came slower than it plays");
    }

    /// <summary>Uploads a video and measures only the task that writes to the nodes.</summary>
    private async Task<(Guid Video, TimeSpan Took)> DistributeAsync(string source)
    {
        var (video, _) = await platform.Http.UploadChunksAsync(await File.ReadAllBytesAsync(source, Ct));
        var seconds = await platform.Store.ScalarAsync<double>(
            """
            select extract(epoch from r.ended_at - r.started_at)::float8
            from task_runs r join tasks t on t.id = r.task_id join jobs j on j.id = t.job_id
            where j.video_id = $1 and j.kind = 'distribute' and t.kind = 'finalize' order by r.ended_at desc limit 1
            """,
            video
        );
        return (video, TimeSpan.FromSeconds(seconds));
    }
}
