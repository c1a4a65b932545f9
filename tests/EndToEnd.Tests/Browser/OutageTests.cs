using System.Diagnostics;
using System.Net.Http.Json;
using Microsoft.Playwright;
using Testing.Media;

namespace EndToEnd.Tests.Browser;

/// <summary>Open pages while the network or a process fails. No page is loaded again.</summary>
[Trait("Category", "Browser")]
public sealed class OutageTests(Platform platform)
{
    /// <summary>After each kill the viewer jumps this far, beyond what the player has loaded.</summary>
    private const int JumpSeconds = 40;

    private static readonly LocatorAssertionsToContainTextOptions _soon = new() { Timeout = Visitor.WithinMilliseconds };

    [Fact]
    public async Task Each_process_is_killed_in_turn_while_visitors_watch_upload_and_type()
    {
        using var account = await Account.NewAsync(platform);
        var seconds = (platform.Running.Count + 2) * JumpSeconds;
        var video = await account.Http.UploadAsync(
            await Sources.ClipAsync(
                "web-outages",
                "mp4",
                Sources.Picture("5", seconds, size: "160x90"),
                Sources.Sine(seconds),
                "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -an"
            )
        );
        await platform.EndsAsync(video, "READY");
        await using var viewer = await Visitor.OpenAsync(platform, account);
        await using var uploader = await Visitor.OpenAsync(platform, account);
        await using var library = await Visitor.OpenAsync(platform, account);
        await viewer.Page.GotoAsync($"/videos/{video}");
        await uploader.Page.GotoAsync("/upload");
        await library.Page.GotoAsync("/library");
        await viewer.PlayAsync();
        await viewer.TypeAsync(viewer.Page.Locator("textarea[name=description]"), "Not saved yet");
        var clip = await Library.ShortClipAsync();
        foreach (var (number, resource) in platform.Running.Index())
        {
            TestContext.Current.TestOutputHelper!.WriteLine($"Killing {resource}");
            await uploader.LimitNetworkAsync(upload: clip.Length / 2);
            await uploader.Page.RunAndWaitForRequestAsync(
                () =>
                    uploader.Page.SetInputFilesAsync(
                        "input[type=file]",
                        new FilePayload
                        {
                            Name = $"{resource}.mp4",
                            MimeType = "video/mp4",
                            Buffer = clip,
                        }
                    ),
                request => request.Method == "PATCH"
            );
            var killing = platform.KillAsync(resource);
            var position = (number + 1) * JumpSeconds;
            await viewer
                .Page.Locator("hls-video")
                .EvaluateAsync(
                    """
                    (video, at) => {
                        video.api.config.maxMaxBufferLength = 12;
                        video.api.trigger('hlsBufferFlushing', { startOffset: 0, endOffset: Infinity });
                        video.currentTime = at;
                    }
                    """,
                    position
                );
            await killing;
            await viewer.VideoAsync($"!video.paused && video.currentTime > {position} + 0.5");
            LocatorAssertionsToHaveCountOptions within = new() { Timeout = Visitor.WithinMilliseconds };
            await Assertions.Expect(uploader.Page.GetByRole(AriaRole.Link, new() { Name = "Watch" })).ToHaveCountAsync(number + 1, within);
            await Assertions.Expect(library.Page.Locator(".card img")).ToHaveCountAsync(number + 2, within);
        }

        platform.Store.Database.Source.Clear(); // Postgres has restarted
        await viewer.PressAsync("Save");
        await Assertions.Expect(viewer.Page.GetByText("Saved.")).ToBeVisibleAsync();
        Assert.Equal("Not saved yet", (await account.GetAsync($"/api/v1/videos/{video}")).GetProperty("description").GetString());
        Assert.Empty(viewer.Errors.Concat(uploader.Errors).Concat(library.Errors));
    }

    [Fact]
    public async Task A_change_is_shown_within_a_second_also_after_the_network_was_unavailable()
    {
        using var account = await Account.NewAsync(platform);
        var video = await account.Http.UploadAsync(await Library.ShortClipAsync());
        await platform.EndsAsync(video, "READY");
        await using var visitor = await Visitor.OpenAsync(platform, account);
        await visitor.Page.GotoAsync("/library");
        foreach (var (title, isOffline) in ((string, bool)[])[("Beach", false), ("Harbour", false), ("Lighthouse", true)])
        {
            await visitor.LimitNetworkAsync(isOffline: isOffline);
            using var changed = await account.Http.PatchAsJsonAsync($"/api/v1/videos/{video}", new { title }, Ct);
            await visitor.LimitNetworkAsync();
            var begun = Stopwatch.GetTimestamp();
            await Assertions.Expect(visitor.Page.Locator(".card")).ToContainTextAsync(title, _soon);
            var took = Stopwatch.GetElapsedTime(begun);
            TestContext.Current.TestOutputHelper!.WriteLine($"{title}: {took.TotalMilliseconds:0} ms");
            Assert.InRange(took, TimeSpan.Zero, Timely.Within(1));
        }
    }
}
