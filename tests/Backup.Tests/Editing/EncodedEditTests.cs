using Testing.Media;

namespace Backup.Tests.Editing;

/// <summary>Edits with a real worker, and ffmpeg as the player.</summary>
[Trait("Category", "Thorough")]
public sealed class EncodedEditTests(Studio studio) : IClassFixture<Studio>
{
    [Fact]
    public async Task A_replacement_outlives_its_worker_and_a_trim_hides_the_poster_that_it_cuts_off()
    {
        var worker = studio.Platform.StartWorker();
        var video = await Studio.SendFormAsync(studio.Owner, await ClipAsync(7), "first.mp4");
        await UntilAsync("1 current");
        Uri manifest = new(studio.Viewer.BaseAddress!, $"/stream/{video}/manifest");
        var first = await HlsVideo.OpenAsync(manifest);

        await studio.ReplaceAsync(video);
        await UntilAsync("2 failed, 1 current");
        await studio.ReplaceAsync(video, await ClipAsync(30));
        const string IsEncoding = "select exists (select from tasks where kind = 'chunk' and state = 'leased')";
        await Poll.UntilAsync(() => studio.Store.ScalarAsync<bool>(IsEncoding), Timely.Within(60), "a running chunk");
        await worker.KillAsync();
        Assert.Equal(70, await FramesAsync(await HlsVideo.OpenAsync(manifest)));
        studio.Platform.StartWorker();
        await UntilAsync("3 current, 1 replaced");
        Assert.True(
            await studio.Store.ScalarAsync<bool>("select source_sha256 = sha256($2) from videos where id = $1", video, await ClipAsync(30))
        );

        Assert.True((await studio.CallAsync(video, "POST /poster", 200, new { time = 20 })).GetProperty("custom_poster").GetBoolean());
        await studio.CallAsync(video, "PUT /trim", 202, new { start = 8.5, end = 12 });
        await UntilAsync("4 current, 3 replaced, 1 replaced");
        var trimmed = await studio.CallAsync(video, "GET", 200);
        Assert.Equal((3.5, false), (trimmed.GetProperty("duration").GetDouble(), trimmed.TryGetProperty("custom_poster", out _)));
        await Poll.UntilAsync(
            async () => await FramesAsync(await HlsVideo.OpenAsync(manifest)),
            frames => frames == 35,
            Timely.Within(30),
            "the trim"
        );
        Assert.Equal(70, await FramesAsync(first));

        Assert.Equal(
            1,
            await studio.Store.ScalarAsync<long>("select count(*) from tasks t join jobs j on j.id = job_id where version = 4")
        );
        await studio.Owner.PostForJsonAsync($"/api/v1/videos/{video}/transcode", new { });
        await Poll.UntilAsync(DownloadsAsync, count => count == 1, Timely.Within(60), "the transcode");
        Assert.Equal(3.5, await studio.Store.ScalarAsync<double>("select max((output ->> 'durationSeconds')::float8) from jobs"), 0.1);
        await studio.CallAsync(video, "PUT /trim", 202, new { start = 28 });
        await UntilAsync("5 current, 4 replaced, 3 replaced, 1 replaced");
        Assert.Equal(0, await DownloadsAsync());

        await studio.CallAsync(video, "PUT /trim", 202, new { start = 20, cuts = new[] { new { start = 22, end = 27.5 } } });
        await UntilAsync("6 current, 5 replaced, 4 replaced, 3 replaced, 1 replaced");
        Assert.Equal(4.5, (await studio.CallAsync(video, "GET", 200)).GetProperty("duration").GetDouble());
        await studio.Owner.PostForJsonAsync($"/api/v1/videos/{video}/transcode", new { });
        await Poll.UntilAsync(DownloadsAsync, count => count == 1, Timely.Within(60), "the transcode with a cut");
        Assert.Equal(4.5, await studio.Store.ScalarAsync<double>("select max((output ->> 'durationSeconds')::float8) from jobs"), 0.1);
        await studio.CallAsync(video, "PUT /trim", 202, new { cuts = new[] { new { start = 21, end = 27.5 } } });
        await UntilAsync("7 current, 6 replaced, 5 replaced, 4 replaced, 3 replaced, 1 replaced");
        Assert.Equal(0, await DownloadsAsync());

        async Task<int> DownloadsAsync() => (await studio.CallAsync(video, "GET", 200)).GetProperty("downloads").GetArrayLength();
        Task UntilAsync(string versions) =>
            Poll.UntilAsync(() => studio.VersionsAsync(video), seen => seen == versions, Timely.Within(120), versions);
    }

    private static Task<int> FramesAsync(HlsVideo video) => Served.FramesAsync(video.Video.First());

    private static async Task<byte[]> ClipAsync(int seconds) =>
        await File.ReadAllBytesAsync(
            await Sources.ClipAsync(
                $"edit-{seconds}",
                "mp4",
                Sources.Picture("10", seconds, size: "160x90"),
                Sources.Sine(seconds),
                "-c:v libx264 -preset ultrafast -pix_fmt yuv420p"
            ),
            Ct
        );
}
