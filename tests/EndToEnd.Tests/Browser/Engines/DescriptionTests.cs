using OpenQA.Selenium;
using OpenQA.Selenium.Interactions;

namespace EndToEnd.Tests.Browser.Engines;

[Trait("Category", "Browser")]
public sealed class DescriptionTests(Platform platform)
{
    /// <summary>A test machine has no voices. This speech ends when the test says so.</summary>
    private const string Speech = """
        Object.assign(window, { said: [], shown: [], cancels: 0, voices: ['en-US', 'de-DE'].map(lang => ({ lang, name: lang })) });
        window.SpeechSynthesisUtterance = function (text) { this.text = text; };
        Object.defineProperty(window, 'speechSynthesis', { value: {
          getVoices: () => voices,
          speak: utterance => { said.push(Object.assign(utterance, { at: video.currentTime })); utterance.onstart(); },
          cancel: () => window.cancels++,
        } });
        const region = player.querySelector('.described[aria-live]');
        new MutationObserver(() => region.textContent && shown.push([region.firstChild.lang, video.paused, region.textContent].join()))
          .observe(region, { childList: true });
        """;

    /// <summary>Long, so that the player waits half a minute for its end.</summary>
    private const string Scene = "Die Lehrerin geht zur Tafel und zeichnet eine Zelle mit Kern und Membran, dann zeigt sie auf die Wand.";

    [Theory]
    [MemberData(nameof(EngineDriver.All), MemberType = typeof(EngineDriver))]
    public async Task The_player_pauses_for_each_description_and_speaks_or_shows_it(Engine engine)
    {
        using var owner = await Account.NewAsync(platform);
        var video = await Lectures.UploadAsync(platform, owner);
        using StringContent file = new(
            $"WEBVTT\n\n00:00.000 --> 00:01.000\n1 {Scene}\n\n00:02.000 --> 00:03.000\n2 {Scene}\n\n"
                + $"00:04.000 --> 00:05.000\n3 {Scene}\n\n00:07.900 --> 00:08.000\n<i>Ende</i> &lt;b&gt;\n"
        );
        using var stored = await owner.Http.PutAsync($"/api/v1/videos/{video}/captions/de-x-describe", file, Ct);
        stored.EnsureSuccessStatusCode();
        await Lectures.MakePrivateAsync(owner, video);
        var token = (await owner.PostAsync($"/api/v1/videos/{video}/playback-tokens", new { })).GetProperty("token");
        await using var watcher = await Watcher.OpenAsync(engine);
        await OpenAsync("watch");
        watcher.Run("player.querySelector('media-captions-button').focus()");
        new Actions(watcher.Browser).KeyDown(Keys.Shift).SendKeys(Keys.Tab).KeyUp(Keys.Shift).SendKeys(Keys.Space).Perform();
        await watcher.UntilAsync("performance.getEntriesByType('resource').some(each => each.name.includes('x-describe'))");

        Press("k");
        await SaysAsync("1");
        Assert.Equal("de de-DE", watcher.Evaluate<string>("`${said[0].lang} ${said[0].voice.lang}`"));
        Assert.Equal(2, watcher.Evaluate<int>("player.mediaStore.getState().mediaSubtitlesList.length"));
        watcher.Run("said[0].onend()");
        await SaysAsync("12");
        Assert.InRange(watcher.Evaluate<double>("said[1].at"), 2, 3);

        Press(Keys.Escape); // stays paused, and repeats the description later
        await watcher.UntilAsync("cancels === 1 && video.paused");
        Press("k");
        await SaysAsync("122");
        Press("k"); // skips the rest of it
        await SaysAsync("1223");
        watcher.Run("video.currentTime = 1");
        await SaysAsync("12232");
        watcher.Run("video.currentTime = 6");
        await watcher.UntilAsync("video.ended && said.length === 6 && cancels === 5 && !shown.length"); // the last speech never ends

        await OpenAsync("embed");
        watcher.Run("voices.pop()");
        watcher.Click(".first-play");
        await watcher.UntilAsync("shown.length");
        await watcher.ShootAsync($"description-{engine}");
        watcher.Run("video.currentTime = 6");
        await watcher.UntilAsync("video.ended && !said.length && !isShown('.described p')");
        Assert.Equal("de,true,Ende <b>", watcher.Evaluate<string>("shown.at(-1)"));

        watcher.Run("video.currentTime = 3.5; shown.length = 0");
        await watcher.UntilAsync("!video.seeking");
        watcher.Click(".describe");
        Press("k");
        await watcher.UntilAsync("video.ended && !shown.length");

        void Press(string keys) => new Actions(watcher.Browser).SendKeys(keys).Perform();

        Task SaysAsync(string cues) => watcher.UntilAsync($"video.paused && said.map(each => each.text[0]).join('') === '{cues}'", 15);

        async Task OpenAsync(string page)
        {
            await watcher.GoAsync(platform, $"/{page}/{video}?token={token}");
            await watcher.UntilAsync("video.readyState > 1 && isShown('media-captions-button')");
            watcher.Run(Speech);
        }
    }
}
