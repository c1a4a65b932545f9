using System.Diagnostics;
using System.Net.Http.Json;
using EndToEnd.Tests.Live;
using Testing.Media;

namespace EndToEnd.Tests.Browser.Engines;

public sealed class ReplayTests(Platform platform)
{
    /// <summary>The seconds until the replay plays are kept with the run's results.</summary>
    [Theory]
    [Trait("Category", "Soak")]
    [InlineData(2)]
    [InlineData(30)]
    public async Task A_latecomer_plays_the_whole_broadcast_before_its_recording_is_encoded(int minutes)
    {
        await Pool.IdleAsync(platform);
        using var owner = await Account.NewAsync(platform);
        var clip = await Sources.ClipAsync(
            "replay",
            "mkv",
            Sources.Picture("25", 24),
            "anullsrc=r=48000:d=24",
            "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -g 50 -b:v 200k -c:a flac"
        );
        var options = $"-t {minutes * 60} -c:v copy -c:a aac -aac_coder fast".Split(' ');
        var file = await File.ReadAllBytesAsync(
            await Sources.MakeAsync("broadcast", "flv", ["-stream_loop", "-1", "-i", clip, .. options]),
            Ct
        );
        await using var watcher = await Watcher.OpenAsync(Engine.Chromium);
        var stream = await TestStream.ProvisionedAsync(platform, owner);
        await PushAsync(file, minutes * 60, await stream.PushUrlAsync());

        var ended = Stopwatch.GetTimestamp();
        using var response = await owner.Http.PutAsJsonAsync("/streams", new { streamId = stream.Id, status = "COMPLETE" }, Ct);
        response.EnsureSuccessStatusCode();
        await watcher.GoAsync(platform, $"/live/{stream.Id}");
        await watcher.UntilAsync($"Math.abs(video.duration - {minutes * 60}) < 3 && !video.api.latestLevelDetails.live");
        await watcher.PlayAsync();
        var waited = Stopwatch.GetElapsedTime(ended);
        await File.WriteAllTextAsync(
            Path.ChangeExtension(await watcher.ShootAsync($"replay-{minutes}"), "txt"),
            $"{waited.TotalSeconds:0.0} s until {watcher.Evaluate<string>("video.src")} played\n",
            Ct
        );

        Assert.InRange(watcher.Evaluate<double>("video.played.start(0)"), 0, 1);
        watcher.Run("video.currentTime = video.duration - 2;");
        await watcher.UntilAsync("video.ended");
        var recording = $"/api/v1/videos/{(await stream.GetAsync()).GetProperty("videoId")}";
        await Poll.UntilAsync(
            async () => (await owner.Http.DeleteAsync(recording, Ct)).IsSuccessStatusCode,
            Timely.Within(60),
            "its video"
        );
    }

    [Theory]
    [Trait("Category", "Browser")]
    [MemberData(nameof(EngineDriver.All), MemberType = typeof(EngineDriver))]
    public async Task A_latecomer_starts_at_the_beginning_although_the_worker_has_not_finished(Engine engine)
    {
        await Pool.IdleAsync(platform);
        using var owner = await Account.NewAsync(platform);
        var stream = await TestStream.ProvisionedAsync(platform, owner);
        await using var broadcaster = Broadcaster.Push(await stream.PushUrlAsync());
        await using var watcher = await Watcher.OpenAsync(engine);
        await stream.StatusAsync("LIVE", Timely.Within(60));
        await Poll.UntilAsync(
            () => owner.Http.GetStringAsync($"/stream/{stream.Id}/manifest/audio", Ct),
            playlist => playlist.AsSpan().Count("#EXTINF") >= 6,
            Timely.Within(60),
            "twice the hold-back"
        );

        await using (await StoppedProcesses.StopAsync(platform))
        {
            using var response = await owner.Http.PutAsJsonAsync("/streams", new { streamId = stream.Id, status = "COMPLETE" }, Ct);
            response.EnsureSuccessStatusCode();
            await watcher.GoAsync(platform, $"/live/{stream.Id}");
            await watcher.PlayAsync();
            Assert.InRange(watcher.Evaluate<double>("video.played.start(0)"), 0, 1);
        }

        await stream.RecordedAsync();
    }

    /// <summary>Sends ten times as fast as real time, once the worker's encoder has started.</summary>
    private static async Task PushAsync(byte[] file, int seconds, string url)
    {
        var arguments = $"-v error -f data -i pipe:0 -map 0 -c copy -flush_packets 1 -f data {url}".Split(' ');
        using var encoder = Process.Start(new ProcessStartInfo("ffmpeg", arguments) { RedirectStandardInput = true })!;
        await using (var input = encoder.StandardInput.BaseStream)
        {
            foreach (var (second, bytes) in file.Chunk(file.Length / seconds).Index())
            {
                await input.WriteAsync(bytes, Ct);
                await Task.Delay(TimeSpan.FromSeconds(second < 12 ? 1 : 0.1), TimeProvider.System, Ct);
            }
        }

        await encoder.WaitForExitAsync(Ct);
    }
}
