using Lifecycle.Store.Videos;
using Testing.Media;
using VideoPlatform.Data;

namespace EndToEnd.Tests.Browser;

[Trait("Category", "Browser")]
public sealed class SeekingTests(Platform platform)
{
    private const string Awaited = "video_id = $1 and kind = 'chunk' and state = 'runnable' and awaited_until > now()";

    [Fact]
    public async Task A_viewer_seeks_into_unprocessed_parts_of_an_hour_also_while_their_worker_is_killed()
    {
        var piece = await Sources.ClipAsync(
            "piece",
            "mp4",
            Sources.Picture("5", 8, size: "640x360"),
            Sources.Sine(8),
            "-c:v libx264 -preset veryfast -b:v 50k -pix_fmt yuv420p -c:a aac -b:a 32k"
        );
        var hour = await Sources.MakeAsync("hour", "mp4", ["-stream_loop", "-1", "-i", piece, "-t", "3600", "-c", "copy"]);
        await Pool.IdleAsync(platform);
        await using var visitor = await Visitor.OpenAsync(platform);
        var video = await platform.Http.UploadAsync(await File.ReadAllBytesAsync(hour, Ct));
        try
        {
            await visitor.Page.GotoAsync($"/watch/{video}");
            await visitor.VideoAsync("video.src.includes('seekable=1') && Math.abs(video.duration - 3600) < 1 && video.readyState > 1");
            await visitor.PlayAsync();
            await SeekAsync(3238); // plays across a join of the audio
            await visitor.VideoAsync("video.currentTime > 3244 && video.nativeEl.webkitAudioDecodedByteCount > 0");

            // With all other tasks postponed, the fault hits the one that the viewer waits for.
            await Poll.UntilAsync(() => IsPostponedAsync(video), Library.EndsWithin, "idle workers");
            await SeekAsync(2700);
            platform.Arm(FaultPoint.TaskBeforeCommit, "kill");
            await Poll.UntilAsync(
                () => platform.Store.ExecuteAsync($"update tasks set run_after = now() where {Awaited} and ordinal < 250", video),
                released => released > 0,
                Library.EndsWithin,
                "the viewer's request"
            );
            await platform.HitAsync(FaultPoint.TaskBeforeCommit);
            await platform.Store.ExecuteAsync("update tasks set run_after = now() where video_id = $1 and state = 'runnable'", video);
            await visitor.VideoAsync("video.currentTime > 2703 && video.currentTime < 3000");

            Assert.True(await visitor.Page.Locator(".failure").IsHiddenAsync());
            Assert.All(visitor.Errors, error => Assert.Contains("504", error, StringComparison.Ordinal));
            Assert.InRange((await platform.Store.Get<VideoStore>().StatusAsync(video, Ct))!.Progress, 0, 0.7);
        }
        finally
        {
            await platform.Store.Get<VideoStore>().DeleteAsync(video, Ct);
            await platform.HealthyAsync();
        }

        Task SeekAsync(int second) => visitor.Page.Locator("hls-video").EvaluateAsync($"video => video.currentTime = {second}");
    }

    private Task<bool> IsPostponedAsync(Guid video) =>
        platform.Store.ScalarAsync<bool>(
            """
            with due as (
                select id, state from tasks where video_id = $1 and state in ('runnable', 'leased') and run_after <= now()),
            postponed as (
                update tasks set run_after = now() + interval '1 hour' where state = 'runnable' and id in (select id from due))
            select not exists (select from due)
            """,
            video
        );
}
