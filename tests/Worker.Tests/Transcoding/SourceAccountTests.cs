using Testing.Media;
using Worker.Tests.Live;

namespace Worker.Tests.Transcoding;

public sealed class SourceAccountTests(Servers servers)
{
    [Fact]
    public async Task A_podcast_is_stored_with_its_cover_and_its_warning()
    {
        var chapters = await Sources.WriteAsync([.. ";FFMETADATA1\n[CHAPTER]\nTIMEBASE=1/1\nSTART=0\nEND=1\n"u8], "txt");
        var inputs = Sources.Inputs(Sources.Sine(2), Sources.Picture("1", 1));
        var source = await Sources.MakeAsync("podcast", "mp3", [.. inputs, "-i", chapters, .. "-map 0 -map 1 -c:v png".Split(' ')]);
        await using var store = await servers.CreateStoreAsync(Ct);
        await store.UploadAsync(source);

        await using var worker = WorkerProcess.Start(store);
        var end = await Poll.UntilAsync(
            () => store.ScalarAsync<string>("select state from videos"),
            state => state is "READY" or "FAILED",
            Timely.Within(60),
            "the end of the job"
        );

        Assert.True(end == "READY", worker.Output);
        Assert.EndsWith("cover.jpg", await store.ScalarAsync<string>("select catalogue #>> '{poster,key}' from video_versions"));
        Assert.Equal("chapters_left_out", await store.ScalarAsync<string>("select media #>> '{warnings,0,code}' from video_versions"));
        Assert.True(await store.ScalarAsync<bool>("select media -> 'warnings' = conformance -> 'warnings' from video_versions"));
    }
}
