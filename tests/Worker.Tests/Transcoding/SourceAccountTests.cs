using System.Text;
using Testing.Media;
using Worker.Tests.Live;

namespace Worker.Tests.Transcoding;

public sealed class SourceAccountTests(Servers servers)
{
    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_podcast_is_stored_with_its_cover_its_chapters_and_its_warning()
    {
        // After the MP3 encoder's delay, within which all chapters would begin at 0.
        var marks = Enumerable.Range(0, 201).Select(i => $"[CHAPTER]\nTIMEBASE=1/200\nSTART={i + 10}\nEND={i + 11}\ntitle=Part {i}\n");
        var chapters = await Sources.WriteAsync(Encoding.UTF8.GetBytes($";FFMETADATA1\n{string.Concat(marks)}"), "txt");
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
        Assert.Equal("Part 199", await store.ScalarAsync<string>("select media #>> '{chapters,-1,title}' from video_versions"));
        Assert.Equal("chapters_left_out", await store.ScalarAsync<string>("select media #>> '{warnings,0,code}' from video_versions"));
        Assert.True(await store.ScalarAsync<bool>("select media -> 'warnings' = conformance -> 'warnings' from video_versions"));
    }
}
