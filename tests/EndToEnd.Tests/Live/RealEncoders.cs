using System.Diagnostics;
using System.Text.Json;
using Testing.Media;

namespace EndToEnd.Tests.Live;

/// <summary>Broadcasts with OBS, and over SRT and WHIP. All of them repeat their parameter sets in each key frame.</summary>
public sealed class RealEncoders(Platform platform)
{
    [Fact]
    [Trait("Category", "Soak")]
    public async Task OBS_is_passed_through_and_continues_after_its_network_has_changed()
    {
        await Pool.IdleAsync(platform);
        using var owner = await Account.NewAsync(platform);
        var stream = await TestStream.ProvisionedAsync(platform, owner);
        Uri ingest = new(await stream.PushUrlAsync());
        await using LingeringProxy network = new(ingest);
        await using (new Obs(network.Url, await ClipAsync("25", 50, "aac"), keyFrameSeconds: 2))
        {
            await AssertPassedThroughAsync(stream);

            network.Change();
            await Poll.UntilAsync(() => network.BytesSinceChange > 2_000_000, Timely.Within(30), "media after the change");
            Assert.Equal(2, network.Connections); // its first attempt was admitted
            await AssertPassedThroughAsync(stream);
        }

        var recording = await HlsVideo.OpenAsync(await stream.RecordedAsync());
        Assert.All(recording.Video, track => Assert.InRange(track.Seconds, 15, 120));
        var video = await owner.GetAsync($"/api/v1/videos/{(await stream.GetAsync()).GetProperty("videoId")}");
        Assert.DoesNotContain("recording_incomplete", $"{video}", StringComparison.Ordinal);
    }

    [Theory]
    [Trait("Category", "Long")]
    [Trait("Category", "MediaMtx")]
    [InlineData("srt")]
    [InlineData("whip")]
    public Task A_push_through_MediaMTX_is_passed_through(string protocol) => PushAsync(protocol, "25", 50, "", AssertPassedThroughAsync);

    /// <summary>250 frames is the default of x264 and NVENC. The ingest misses the first key frame, so video begins after 10.4 s.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [Trait("Category", "MediaMtx")]
    [InlineData("")]
    [InlineData("-an ")]
    public Task Default_key_frames_over_SRT_are_shown_and_the_owner_reads_why_they_are_encoded(string options) =>
        PushAsync("srt", "24", 250, options, async stream =>
        {
            var health = await HealthAsync(stream);
            Assert.False(health.GetProperty("passthrough").GetBoolean());
            Assert.Contains("passed through. Its key frames are more than 2 s apart", $"{health}", StringComparison.Ordinal);
        });

    private static Task<string> ClipAsync(string rate, int keyFrames, string sound) =>
        Sources.ClipAsync(
            "real-encoder",
            "mkv",
            Sources.Picture(rate, 22, size: "640x360"),
            Sources.Sine(22),
            $"-c:v libx264 -preset ultrafast -profile:v baseline -pix_fmt yuv420p -g {keyFrames} -b:v 500k -c:a {sound} -ac 2"
        );

    private async Task PushAsync(string protocol, string rate, int keyFrames, string options, Func<TestStream, Task> check)
    {
        await Pool.IdleAsync(platform);
        using var owner = await Account.NewAsync(platform);
        var stream = await TestStream.ProvisionedAsync(platform, owner);
        var url = (await stream.GetAsync()).GetProperty("ingest").GetProperty("pushUrls").GetProperty(protocol).GetString()!;
        var key = (await stream.PushUrlAsync()).Split("?key=")[1];
        var (ffmpeg, sound, output) =
            protocol == "srt"
                ? (await Tool.WithSrtAsync(), "aac", $"{options}-f mpegts {url}")
                : (
                    "ffmpeg",
                    "libopus",
                    $"-f whip -handshake_timeout 30000 -authorization {key} {new Uri(platform.Address("gateway"), url)}"
                );
        string[] input = [.. "-nostdin -v error -re -stream_loop 5 -i".Split(' '), await ClipAsync(rate, keyFrames, sound)];
        using var encoder = Process.Start(ffmpeg, [.. input, "-c", "copy", .. output.Split(' ')]);
        try
        {
            await check(stream);
        }
        finally
        {
            encoder.Kill();
        }

        await stream.RecordedAsync();
    }

    internal static async Task<JsonElement> HealthAsync(TestStream stream)
    {
        await stream.StatusAsync("LIVE", Timely.Within(30));
        var read = await Poll.UntilAsync(
            stream.GetAsync,
            each => each.GetProperty("ingest").TryGetProperty("health", out var health) && health.TryGetProperty("passthrough", out _),
            Timely.Within(10),
            "the input's health"
        );
        return read.GetProperty("ingest").GetProperty("health");
    }

    private async Task AssertPassedThroughAsync(TestStream stream)
    {
        var health = await HealthAsync(stream);
        Assert.True(health.GetProperty("passthrough").GetBoolean(), $"{health}");
        Assert.Empty(health.GetProperty("problems").EnumerateArray());
        Uri top = new(platform.Address("gateway"), $"/stream/{stream.Id}/manifest/360p");
        await Tool.CheckedAsync("ffmpeg", [.. "-nostdin -v error -xerror -i".Split(' '), top.AbsoluteUri, .. "-t 4 -f null -".Split(' ')]);
    }
}
