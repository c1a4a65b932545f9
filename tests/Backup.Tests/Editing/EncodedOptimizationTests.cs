using Testing.Media;
using VideoPlatform.Data;

namespace Backup.Tests.Editing;

/// <summary>Optimises with real workers, and ffmpeg as the player.</summary>
[Trait("Category", "Long")]
public sealed class EncodedOptimizationTests(Studio studio) : IClassFixture<Studio>
{
    private static readonly TimeSpan _patience = Timely.Within(180);

    [Fact]
    public async Task A_watched_video_yields_to_an_upload_outlives_its_worker_and_keeps_its_addresses()
    {
        var faults = Sources.NewFolder("faults");
        (string, string)[] settings =
        [
            ("Encoding:WatchedViews", "1"),
            ("Encoding:WatchedDelayMinutes", "0"),
            ("Encoding:Preset", "veryfast"),
            ("FaultPoints:Directory", faults),
        ];
        var worker = studio.Platform.StartWorker(settings);
        var frames = "mandelbrot=s=160x96:r=12:maxiter=64,trim=duration=9,gblur=sigma=1";
        var clip = await File.ReadAllBytesAsync(
            await Sources.ClipAsync("optimize", "mkv", frames, Sources.Sine(9), "-c:v ffv1 -c:a flac"),
            Ct
        );
        var video = await Studio.SendFormAsync(studio.Owner, clip, "watched.mkv");
        await UntilAsync(video, "1 current");
        FaultFile.Arm(faults, nameof(FaultPoint.TaskChunk), "delay 600");
        Uri manifest = new(studio.Viewer.BaseAddress!, $"/stream/{video}/manifest");
        var first = await HlsVideo.OpenAsync(manifest);
        await Poll.UntilAsync(() => Directory.GetFiles(faults, "*.hit").Length > 0, _patience, "a chunk that holds all slots");

        FaultFile.Arm(faults, nameof(FaultPoint.TaskPlan), "delay 600");
        var upload = await Studio.SendFormAsync(studio.Owner, clip, "urgent.mkv");
        await Poll.UntilAsync(() => HasRunAsync("Preempted"), _patience, "the chunk's release");
        FaultFile.Arm(faults, nameof(FaultPoint.TaskBeforeCommit), "kill");
        (await studio.Owner.DeleteAsync($"/api/v1/videos/{upload}", Ct)).EnsureSuccessStatusCode().Dispose();
        await worker.ExitedAsync().WaitAsync(_patience, Ct);
        studio.Platform.StartWorker(settings);
        await UntilAsync(video, "2 current, 1 replaced");
        Assert.True(await HasRunAsync("LeaseExpired"));
        var saved = (await studio.CallAsync(video, "GET /optimization", 200)).GetProperty("saved_bytes").GetInt64();

        await studio.CallAsync(video, "POST /versions/1/restore", 409);

        // The audio still has the first version's objects.
        await studio.CallAsync(video, "DELETE /versions/1", 200);
        Assert.Equal("v1 v2 source", await studio.SweepAsync(video));
        await Poll.UntilAsync(
            () => studio.Viewer.GetStringAsync(first.Video.Single().Playlist, Ct),
            playlist => playlist.Contains("v2-96p-", StringComparison.Ordinal),
            _patience,
            "the new segments under the old playlist's address"
        );
        var second = await HlsVideo.OpenAsync(manifest);
        Assert.Equal(saved, BytesOf(first.Video.Single()) - BytesOf(second.Video.ElementAt(1)));
        await Tool.CheckedAsync("ffmpeg", ["-v", "error", .. second.Input, "-map", "0", "-f", "null", "-"]);
        Assert.Equal(1, (await studio.CallAsync(video, "GET", 200)).GetProperty("renditions").GetArrayLength());
        var download = await Sources.WriteAsync(await studio.Owner.GetByteArrayAsync($"/api/v1/videos/{video}/download", Ct), "mp4");
        Assert.Equal(["h264"], await Tool.ProbeAsync(download, "v", "stream=codec_name"));

        await studio.CallAsync(video, "POST /optimization", 202);
        await UntilAsync(video, "2 current");
        Assert.Equal("no_gain", (await studio.CallAsync(video, "GET /optimization", 200)).GetProperty("reason").GetString());
        await studio.CallAsync(video, "POST /optimization", 202, new { normalize_loudness = true });
        await UntilAsync(video, "4 current, 2 replaced");
        Assert.Equal(saved, (await studio.CallAsync(video, "GET /optimization", 200)).GetProperty("saved_bytes").GetInt64());

        await studio.CallAsync(video, "PUT /trim", 202, new { start = 1, remove_older = true });
        await UntilAsync(video, "5 current");
        var kept = (await studio.CallAsync(video, "GET /optimization", 200)).GetProperty("result");
        Assert.Equal((2, 1), (kept.GetProperty("renditions").GetArrayLength(), kept.GetProperty("loudness").GetArrayLength()));
        Assert.True(await studio.Store.ScalarAsync<bool>("select bool_or(version = 5) from optimizations"));
    }

    private static long BytesOf(HlsTrack track) => track.Segments.Sum(segment => segment.Content.Length);

    private Task<bool> HasRunAsync(string outcome) =>
        studio.Store.ScalarAsync<bool>(
            "select exists (select from task_runs r join tasks t on t.id = r.task_id where t.is_idle and r.outcome = $1)",
            outcome
        );

    private async Task UntilAsync(Guid video, string versions) =>
        await Poll.UntilAsync(() => studio.VersionsAsync(video), seen => seen == versions, _patience, versions);
}
