using AppHost.Tests.Deployments;
using EndToEnd.Tests.Browser.Engines;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Testing.Media;

namespace AppHost.Tests.Releases;

/// <summary>Videos with the timing of a release, and the frames that each of their renditions had.</summary>
internal sealed class OldTiming
{
    private readonly Dictionary<Guid, string[]?> _frames = [];

    public async Task WriteAsync(Uri gateway, Func<string, Task<Guid>> upload)
    {
        var dropping = Sources.Picture("30", 8, ",select='gt(mod(n+9,50),2)'");
        string[] clips =
        [
            await Flashes.MakeAsync("30000/1001", size: "640x360"),
            await Flashes.MakeAsync("5"),
            await Sources.ClipAsync("dropping", "mkv", dropping, Sources.Sine(8), "-fps_mode passthrough -c:v ffv1 -c:a flac"),
        ];
        foreach (var clip in clips)
        {
            await AddAsync(gateway, await upload(clip));
        }

        _frames[await upload(await Flashes.MakeAsync(Flashes.Variable))] = null; // its long gaps need new frames
    }

    public async Task AddAsync(Uri gateway, Guid video) =>
        _frames[video] = await FramesAsync(await HlsVideo.OpenAsync(new(gateway, $"/stream/{video}/manifest"), isOfRelease: true));

    /// <summary>Waits for the repairs, and checks that WebKit buffers each rendition whole.</summary>
    public async Task CheckRepairedAsync(Uri gateway)
    {
        using var http = LocalClient.Create(gateway);
        await using var site = LocalServer.Create();
        site.MapGet("/", () => Results.Content("<!doctype html><body>", "text/html"));
        await site.StartAsync(Ct);
        await using EngineDriver webKit = new();
        await webKit.StartAsync(Engine.WebKit);
        await Assert.AllAsync(_frames, async each =>
        {
            Uri manifest = new(gateway, $"/stream/{each.Key}/manifest");
            await Poll.UntilAsync(
                () => http.GetStringAsync(manifest, Ct),
                text => text.Contains("manifest/v2-"),
                Smoke.Within,
                "the repair"
            );
            var video = await HlsVideo.OpenAsync(manifest);
            HlsChecks.CheckTiming(video);
            Assert.Equal(each.Value, each.Value is null ? null : await FramesAsync(video));
            await webKit.Session.Navigate().GoToUrlAsync(site.Urls.First());
            SourceBuffers.AssertWhole(webKit.Session, video, video.Tracks[0].Times.DelaySeconds + 0.11);
        });
    }

    private static Task<string[]> FramesAsync(HlsVideo video) =>
        Task.WhenAll(
            video
                .Video.OrderBy(track => track.Attributes["RESOLUTION"], StringComparer.Ordinal)
                .Select(track =>
                    Tool.CheckedAsync(
                        "ffmpeg",
                        ["-v", "error", .. track.Input, .. "-fps_mode passthrough -enc_time_base 1/90000 -f hash -".Split(' ')]
                    )
                )
        );
}
