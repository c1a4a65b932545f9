using Microsoft.Playwright;
using Testing.Media;

namespace EndToEnd.Tests.Browser.Engines;

[Trait("Category", "Browser")]
public sealed class AudioDescriptionTests(Platform platform)
{
    private const string Track = "document.querySelector('hls-video').api.audioTrack";
    private const string Menu = "media-audio-track-menu";

    [Theory]
    [MemberData(nameof(EngineDriver.All), MemberType = typeof(EngineDriver))]
    public async Task A_viewer_switches_to_the_description_and_gets_it_again(Engine engine)
    {
        using var owner = await Account.NewAsync(platform);
        var video = await Lectures.UploadAsync(platform, owner);
        var address = $"/api/v1/videos/{video}/audio-descriptions/en";
        using ByteArrayContent mix = new(await File.ReadAllBytesAsync(await MixAsync(Lectures.Seconds), Ct));
        (await owner.Http.PutAsync(address, mix, Ct)).EnsureSuccessStatusCode().Dispose();
        await using var watcher = await Watcher.OpenAsync(engine);
        await Poll.UntilAsync(
            () => owner.Http.GetStringAsync($"/api/v1/videos/{video}/audio-descriptions", Ct),
            list => list.Contains("\"ready\""),
            Timely.Within(60),
            "the description"
        );

        await watcher.GoAsync(platform, $"/embed/{video}");
        await watcher.PlayAsync();
        watcher.Run("video.pause()");
        Assert.Equal(0, watcher.Evaluate<int>(Track));
        await watcher.ChooseAsync(Menu, "English (audio description)");
        await PlaysDescribedAsync();

        await watcher.GoAsync(platform, $"/embed/{video}");
        await watcher.PlayAsync();
        await PlaysDescribedAsync();
        await watcher.ChooseAsync(Menu, "Audio 1");
        await watcher.UntilAsync($"{Track} === 0 && localStorage['player-audio-description'] === 'null'");

        async Task PlaysDescribedAsync()
        {
            await watcher.UntilAsync($"{Track} === 1 && player.getAttribute('mediaaudiotrackenabled') === '1'");
            await watcher.UntilAsync("performance.getEntriesByType('resource').some(({ name }) => /described-.*m4s/.test(name))");
            watcher.Run("video.play()");
            await watcher.UntilAsync("video.ended && !isShown('.failure')");
        }
    }

    [Fact]
    public async Task An_owner_adds_a_description_sees_why_others_are_refused_and_deletes_it()
    {
        using var account = await Account.NewAsync(platform);
        var video = await Lectures.UploadAsync(platform, account);
        await using var owner = await Visitor.OpenAsync(platform, account);
        await owner.Page.GotoAsync($"/videos/{video}?tab=captions");
        await owner.VideoAsync("video.readyState > 0");
        var panel = owner.Page.Locator("#audio-description");
        await SendAsync(Lectures.Seconds, "en", "Ready");
        await SendAsync(200, "en", "The audio lasts 200 s, but the video 8 s.");
        await SendAsync(200, "e!", "language must be");
        Assert.Empty(await owner.InspectAsync("audio-description"));
        await owner.Page.SetViewportSizeAsync(375, 800);
        Assert.Empty(await owner.InspectAsync("audio-description-narrow"));
        await owner.PressAsync(panel.Locator("dialog > [command=close]"));
        Assert.Empty(await owner.InspectAsync("audio-description-list"));

        await owner.PressAsync(panel.Locator("li button").First);
        await owner.ConfirmAsync();
        await panel.GetByText("No audio description has been uploaded").WaitForAsync();
        Assert.Empty(owner.Errors);

        async Task SendAsync(int seconds, string language, string expected)
        {
            if (!await panel.Locator("dialog").IsVisibleAsync())
            {
                await owner.PressAsync("Add audio description");
            }

            await panel.GetByLabel("Audio file").SetInputFilesAsync(await MixAsync(seconds));
            await panel.GetByLabel("Narrated in").SelectOptionAsync("other");
            await panel.GetByLabel("Language code").FillAsync(language);
            await owner.PressAsync("Add");
            await panel.GetByText(expected).WaitForAsync();
            await panel.Locator("form progress").WaitForAsync(new() { State = WaitForSelectorState.Hidden });
        }
    }

    private static Task<string> MixAsync(int seconds) => Sources.ClipAsync($"mix-{seconds}", "wav", "", Sources.Sine(seconds), "-ac 2");
}
