using Worker.Tests.Live;

namespace Worker.Tests.Transcoding;

public sealed class CopyFallbackTests(Servers servers)
{
    [Fact]
    [Trait("Category", "Long")]
    public async Task A_source_is_copied_and_with_one_damaged_frame_it_is_encoded()
    {
        var source = await Sources.ClipAsync(
            "copyable",
            "mp4",
            Sources.Picture("5", 30, size: "512x288"),
            Sources.Sine(30),
            "-c:v libx264 -preset veryfast -crf 30 -g 10 -bf 0 -pix_fmt yuv420p -c:a aac"
        );
        await using var store = await servers.CreateStoreAsync(Ct);
        await using var worker = WorkerProcess.Start(store);
        Assert.Contains("frames were copied", await ReportAsync(source));
        // The last frame of a group, which the planner's samples miss.
        Assert.Contains("the copy failed", await ReportAsync(await Sources.DamageAsync(source, packet: 139)));
        Assert.Equal(1, await store.ScalarAsync<long>("select count(*) from task_runs where outcome = 'ChunksDiffer'"));

        async Task<string?> ReportAsync(string path)
        {
            var video = await store.UploadAsync(path);
            var end = await Poll.UntilAsync(
                () => store.ScalarAsync<string>("select state from videos where id = $1", video),
                state => state is "READY" or "FAILED",
                Timely.Within(120),
                "the end of the job"
            );
            Assert.True(end == "READY", worker.Output);
            return await store.ScalarAsync<string>("select conformance::text from video_versions where video_id = $1", video);
        }
    }
}
