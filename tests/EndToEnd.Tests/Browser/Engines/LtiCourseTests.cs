using System.Text.Json.Nodes;
using OpenQA.Selenium;
using Testing.Lti;

namespace EndToEnd.Tests.Browser.Engines;

/// <summary>CI runs this beside other assemblies, so it waits only for states that last.</summary>
public sealed class LtiCourseTests(Platform platform)
{
    [Theory]
    [InlineData(Engine.Chromium, Traits = ["Category", "BrowserSmoke"])]
    [InlineData(Engine.Firefox, Traits = ["Category", "Browser", "Category", "Firefox"])]
    [InlineData(Engine.WebKit, Traits = ["Category", "Browser"])]
    public async Task An_instructor_links_a_private_video_a_learner_earns_its_grade_and_a_copy_of_the_course_plays(Engine engine)
    {
        using var owner = await Account.NewAsync(platform);
        var lecture = await Lectures.UploadAsync(platform, owner);
        await Lectures.MakePrivateAsync(owner, lecture);
        await using var lms = await TestLms.StartAsync(new(platform.Http.BaseAddress!, "/lti/jwks"));
        await platform.Admin.PostForJsonAsync("/api/v1/lti/platforms", lms.Settings);
        await using var watcher = await Watcher.OpenAsync(engine);

        await OpenAsync(lms.ClaimsOf("teacher", "a"));
        await watcher.UntilAsync("isShown('summary')");
        watcher.Run("document.querySelector('summary').scrollIntoView({ block: 'center', behavior: 'instant' });");
        await ClickUntilAsync("summary", "isShown('[name=code]')");
        Find("[name=code]").SendKeys($"{(await owner.PostAsync("/api/v1/auth/lti/connections")).GetProperty("code")}{Keys.Enter}");
        await watcher.UntilAsync("isShown('[data-lti-form=link]')");
        Find("[name=graded]").Click();
        Find("[data-lti-form=link] button").Click();
        var link =
            $"{(await Poll.UntilAsync(() => lms.LastItem, item => item is not null, Timely.Within(30), "the link"))!["custom"]!["link"]}";

        await OpenAsync(lms.ClaimsOf("pupil", "a", link));
        await watcher.UntilAsync("video.readyState > 0");
        await ClickUntilAsync("media-captions-button", "captions() !== undefined");
        await PlayAsync();
        await watcher.UntilAsync("captions().cues[0].text === 'Good morning'");
        await watcher.UntilAsync("/is recorded.*100%/.test(document.querySelector('.lti-bar').textContent)");
        await Poll.UntilAsync(() => lms.Scores.Contains(("a", "pupil", 100, "Completed")), Timely.Within(20), "the grade");
        watcher.Browser.SwitchTo().DefaultContent();
        Assert.Equal(1, watcher.Evaluate<int>("stored.size"));

        lms.Key = TestLms.NewKey();
        await ArchiveTests.ArchiveAsync(owner, lecture);
        await OpenAsync(lms.ClaimsOf("next pupil", "b", link, history: "a"));
        await PlayAsync();

        await OpenAsync(lms.ClaimsOf("stranger", "c", link), hasStorage: false);
        await watcher.UntilAsync("document.body.innerText.includes('approval') && !player");

        IWebElement Find(string selector) => watcher.Browser.FindElement(By.CssSelector(selector));

        async Task PlayAsync()
        {
            await watcher.UntilAsync("video.readyState > 0");
            await ClickUntilAsync(".first-play", "!video.paused || video.ended");
            await watcher.UntilAsync("secondsOf(video.played) > 0.3");
        }

        // A click can be lost in a frame that has just moved to another site.
        async Task ClickUntilAsync(string selector, string effect)
        {
            await watcher.UntilAsync($"isShown('{selector}')");
            watcher.Run("window.wasClicked = false; addEventListener('click', () => (window.wasClicked = true), true);");
            await Poll.UntilAsync(Click, Timely.Within(10), $"a click on {selector}");
            await watcher.UntilAsync(effect);

            bool Click()
            {
                if (watcher.Evaluate<bool>("window.wasClicked"))
                {
                    return true;
                }

                watcher.Click(selector);
                return false;
            }
        }

        async Task OpenAsync(JsonObject claims, bool hasStorage = true)
        {
            await watcher.Browser.Navigate().GoToUrlAsync(lms.PageOf(claims, hasStorage));
            await Poll.UntilAsync(Where, seen => seen.StartsWith("/lti/embed", StringComparison.Ordinal), Timely.Within(30), "the launch");
        }

        // Drivers lose a frame while it moves between sites.
        string Where()
        {
            try
            {
                watcher.EnterFrame();
                return watcher.Evaluate<string>("`${location.pathname} ${document.body?.innerText}`");
            }
            catch (Exception exception) when (exception is WebDriverException or ArgumentNullException)
            {
                return exception.Message;
            }
        }
    }
}
