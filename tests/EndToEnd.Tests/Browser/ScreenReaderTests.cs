using System.Net.Http.Json;
using Testing.Media;
using static Microsoft.Playwright.Assertions;

namespace EndToEnd.Tests.Browser;

[Trait("Category", "Browser")]
public sealed class ScreenReaderTests(Platform platform)
{
    [Theory]
    [InlineData("watch")]
    [InlineData("embed")]
    public async Task The_player_works_by_keyboard_and_says_its_names_and_states(string path)
    {
        await using var visitor = await Visitor.OpenAsync(platform, device: Device.Keyboard);
        await visitor.Page.SetViewportSizeAsync(1280, 800);
        await visitor.Page.GotoAsync($"/{path}/{await UploadAsync()}");
        await visitor.VideoAsync("video.readyState > 1");
        var reader = await ScreenReader.StartAsync(visitor.Page);
        await visitor.ReachAsync(visitor.Page.Locator("media-controller"));
        await reader.HasSaidAsync("region, Lecture");
        await PlayAndSeekAsync(visitor, reader);
        await SetVolumeAndCaptionsAsync(visitor, reader);
        await ChooseTracksAsync(visitor, reader);
        await UseDialogsAsync(visitor, reader);
        Assert.Empty(visitor.Errors);
    }

    [Fact]
    public async Task A_dialog_and_a_menu_work_by_keyboard_and_return_the_focus()
    {
        using var owner = await Account.NewAsync(platform);
        var course = (await owner.PostAsync("/api/v1/playlists", new { title = "Biology" })).GetProperty("id");
        await using var visitor = await Visitor.OpenAsync(platform, owner, Device.Keyboard);
        await visitor.Page.GotoAsync($"/playlists/{course}/edit");
        var reader = await ScreenReader.StartAsync(visitor.Page);
        await visitor.ReachAsync(visitor.Page.GetByText("Open the course"));

        await reader.PressAsync("Tab", "button, Share", "has popup dialog");
        await reader.PressAsync("Enter", "combobox, Visible to");
        await reader.HasSaidAsync("dialog, Share");
        Assert.Empty(await Axe.FindingsAsync(visitor.Page));
        await reader.PressAsync("Escape", "button, Share");

        await reader.PressAsync("Tab", "button, More actions");
        await visitor.Page.Keyboard.PressAsync("Enter");
        await visitor.ReachAsync(visitor.Page.Locator("#course-menu .danger"));
        await reader.HasSaidAsync("button, Delete");
        Assert.Empty(await Axe.FindingsAsync(visitor.Page));
        await reader.PressAsync("Escape", "button, More actions");
        await Expect(visitor.Page.Locator("#course-menu")).ToBeHiddenAsync();
        Assert.Empty(visitor.Errors);
    }

    /// <summary>Becomes two renditions and two audio tracks.</summary>
    internal static Task<string> SourceAsync() =>
        Sources.ClipAsync(
            "two-languages-grey",
            "mp4",
            "color=gray:640x360:10:d=40",
            Sources.Sine(40),
            "-map 0 -map 1 -map 1 -metadata:s:a:0 language=eng -metadata:s:a:1 language=deu -c:v libx264 -preset ultrafast -c:a aac"
        );

    private static async Task PlayAndSeekAsync(Visitor visitor, ScreenReader reader)
    {
        await reader.PressAsync("Tab", "button, play");
        await reader.PressAsync("Enter", "region, Lecture");
        await reader.PressAsync("Tab", "slider, seek");
        await reader.PressAsync("Tab", "button, pause");
        await visitor.VideoAsync("video.currentTime > 4"); // controls without the focus would be hidden by now
        await Expect(visitor.Page.Locator(".controls")).ToHaveCSSAsync("opacity", "1");
        await reader.PressAsync("Enter", "button, play");
        await visitor.VideoAsync("video.paused");
        await reader.PressAsync("Shift+Tab", "slider, seek");
        await reader.PressAsync("Home", "slider, seek", " 0 seconds of 40 seconds");
        await reader.PressAsync("ArrowRight", "slider, seek", " 5 seconds of 40 seconds");
        await visitor.VideoAsync("Math.round(video.currentTime) === 5");
        await reader.HasSaidAsync("polite: +5 s");
        await reader.PressAsync("Tab", "button, play");
    }

    private static async Task SetVolumeAndCaptionsAsync(Visitor visitor, ScreenReader reader)
    {
        await reader.PressAsync("Tab", "button, mute");
        await reader.PressAsync("Enter", "button, unmute");
        await reader.PressAsync("Enter", "button, mute");
        await reader.PressAsync("Tab", "slider, volume", "100%");
        await reader.PressAsync("ArrowLeft", "slider, volume", "95%");
        await visitor.VideoAsync("video.volume === 0.95");
        await reader.PressAsync("Tab", "switch, closed captions, not checked");
        await reader.PressAsync("Space", "switch, closed captions, checked");
        await reader.PressAsync("c", "switch, closed captions, not checked");
        await reader.HasSaidAsync("polite: Captions off");
    }

    private static async Task ChooseTracksAsync(Visitor visitor, ScreenReader reader)
    {
        await reader.PressAsync("Tab", "button, settings, not expanded, has popup menu");
        await reader.PressAsync("Enter", "menuitem, Quality");
        Assert.Empty(await Axe.FindingsAsync(visitor.Page));
        await ChooseAsync("Quality", "360p, not checked", "240p", "video.api.levels[video.api.manualLevel]?.height === 240");
        await reader.PressAsync("ArrowDown", "menuitem, Speed");
        await reader.PressAsync("ArrowDown", "menuitem, Sound");
        await ChooseAsync("Sound", "English, checked", "Deutsch", "video.api.audioTrack === 1");
        await reader.PressAsync("ArrowDown", "menuitem, Captions");
        await ChooseAsync("Captions", "Off, checked", "English", "[...video.textTracks].some(track => track.mode === 'showing')");

        async Task ChooseAsync(string menu, string first, string second, string effect)
        {
            await reader.PressAsync("Enter", $"menuitemradio, {first}");
            await reader.HasSaidAsync($"menu, {menu}");
            Assert.Empty(await Axe.FindingsAsync(visitor.Page));
            await reader.PressAsync("ArrowDown", $"menuitemradio, {second}, not checked");
            await reader.PressAsync("Enter", $"menuitem, {menu}", "not expanded, has popup menu");
            await visitor.VideoAsync(effect);
        }
    }

    /// <summary>The simulator reads an option's value, where a real screen reader reads its text.</summary>
    private static async Task UseDialogsAsync(Visitor visitor, ScreenReader reader)
    {
        await reader.PressAsync("ArrowDown", "menuitem, Caption style");
        await reader.PressAsync("Enter", "combobox, Font size, 1,");
        await reader.HasSaidAsync("dialog, Caption style");
        await reader.PressAsync("l", "combobox, Font size, 1.5,");
        await reader.PressAsync("Tab", "combobox, Font colour, #ffffff");
        await reader.PressAsync("y", "combobox, Font colour, #ffff00");
        await visitor.VideoAsync("video.shadowRoot.textContent.includes('color: #ffff00')");
        Assert.Empty(await Axe.FindingsAsync(visitor.Page));
        await reader.PressAsync("Escape", "button, settings, not expanded");
        await reader.PressAsync("?", "checkbox, They work on the whole page", ", checked");
        Assert.Empty(await Axe.FindingsAsync(visitor.Page));
        await reader.PressAsync("Escape", "button, settings, not expanded");
    }

    private async Task<Guid> UploadAsync()
    {
        using var owner = await Account.NewAsync(platform);
        var video = await owner.Http.UploadAsync(await SourceAsync());
        using var named = await owner.Http.PatchAsJsonAsync($"/api/v1/videos/{video}", new { title = "Lecture" }, Ct);
        using StringContent file = new("WEBVTT\n\n00:00.000 --> 00:40.000\nGood morning\n");
        using var stored = await owner.Http.PutAsync($"/api/v1/videos/{video}/captions/en", file, Ct);
        await platform.EndsAsync(video, "READY");
        return video;
    }
}
