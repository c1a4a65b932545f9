using Microsoft.Playwright;
using Testing.Media;

namespace EndToEnd.Tests.Browser;

/// <summary>The second segment is damaged on its way to a player that is already playing.</summary>
[Trait("Category", "Browser")]
public sealed class DamagedSegmentTests(Platform platform)
{
    private int _damaged;

    /// <summary>The browser notices a wrong length as it buffers the segment, and a wrong slice only as it decodes it.</summary>
    public enum Damage
    {
        Length,
        Slice,
    }

    [Theory]
    [InlineData(Damage.Length)]
    [InlineData(Damage.Slice)]
    public async Task Playback_continues_at_its_position_if_the_segment_is_whole_the_next_time(Damage damage)
    {
        await using var visitor = await Visitor.OpenAsync(platform);
        await PlayAsync(visitor, damage, times: 1);

        await visitor.VideoAsync("video.currentTime > 9 && video.played.start(0) > 1");
        Assert.True(await visitor.Page.Locator(".failure").IsHiddenAsync());
    }

    [Theory]
    [InlineData(Damage.Length)]
    [InlineData(Damage.Slice)]
    public async Task The_viewer_is_told_if_it_stays_damaged(Damage damage)
    {
        await using var visitor = await Visitor.OpenAsync(platform);
        await PlayAsync(visitor, damage, times: null);

        await Assertions
            .Expect(visitor.Page.Locator("[data-why=unplayable]"))
            .ToBeVisibleAsync(new() { Timeout = Visitor.WithinMilliseconds });
        Assert.InRange(_damaged, 2, 10);
    }

    [Fact]
    public async Task A_pause_just_after_a_decoding_error_outlasts_the_recovery()
    {
        await using var visitor = await Visitor.OpenAsync(platform);
        var video = visitor.Page.Locator("hls-video");
        await PlayAsync(visitor, Damage.Slice, times: 1, PauseAfterErrorAsync);

        await visitor.VideoAsync("window.after?.includes('canplay') && !video.error && !video.seeking && video.readyState > 2");
        Assert.True(await video.EvaluateAsync<bool>("video => video.paused"), await video.EvaluateAsync<string>("() => `${after}`"));

        Task PauseAfterErrorAsync() =>
            video.EvaluateAsync(
                """
                video => video.addEventListener('error', () => {
                  window.after = [];
                  for (const type of ['play', 'emptied', 'canplay']) video.addEventListener(type, () => after.push(type));
                  video.parentElement.dispatchEvent(new CustomEvent('mediapauserequest'));
                }, { once: true })
                """
            );
    }

    [Fact]
    public async Task The_menu_says_Auto_if_the_player_gives_up_the_chosen_quality()
    {
        await using var visitor = await Visitor.OpenAsync(platform);
        await PlayAsync(visitor, Damage.Length, times: null, ChooseAsync);

        await visitor.VideoAsync("video.api.autoLevelEnabled && document.querySelector('media-rendition-menu').value === 'auto'");

        async Task ChooseAsync()
        {
            await visitor
                .Page.Locator("media-controller")
                .EvaluateAsync("player => player.dispatchEvent(new CustomEvent('mediarenditionrequest', { detail: '0' }))");
            await visitor.VideoAsync("video.api.manualLevel === 0 && document.querySelector('media-rendition-menu').value === '0'");
        }
    }

    private async Task PlayAsync(Visitor visitor, Damage damage, int? times, Func<Task>? beforeDamage = null)
    {
        using var owner = await Account.NewAsync(platform);
        var video = await owner.Http.UploadAsync(
            await Sources.ClipAsync(
                "web-damage",
                "mp4",
                Sources.Picture("25", 20, size: "160x90"),
                Sources.Sine(20),
                "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -c:a aac"
            )
        );
        await platform.EndsAsync(video, "READY");
        TaskCompletionSource playing = new(TaskCreationOptions.RunContinuationsAsynchronously);
        await visitor.Page.RouteAsync("**/segment/*p-00001.m4s*", DamageAsync, new() { Times = times });
        await visitor.Page.GotoAsync($"/watch/{video}");
        await visitor.PlayAsync();
        await visitor.VideoAsync("video.currentTime > 1.5");
        await (beforeDamage?.Invoke() ?? Task.CompletedTask);
        playing.SetResult();

        async Task DamageAsync(IRoute route)
        {
            var segment = await platform.Http.GetByteArrayAsync(route.Request.Url);
            var length = segment.AsSpan().IndexOf("mdat"u8) + 4;
            segment.AsSpan(damage == Damage.Length ? length : length + 5, 100).Fill(0xFF);
            await playing.Task;
            Interlocked.Increment(ref _damaged);
            await route.FulfillAsync(new() { BodyBytes = segment });
        }
    }
}
