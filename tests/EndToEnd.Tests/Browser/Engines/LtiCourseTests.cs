using System.Text.Json.Nodes;
using OpenQA.Selenium;
using Testing.Lti;

namespace EndToEnd.Tests.Browser.Engines;

[Trait("Category", "Browser")]
public sealed class LtiCourseTests(Platform platform)
{
    [Theory]
    [MemberData(nameof(EngineDriver.All), MemberType = typeof(EngineDriver))]
    public async Task An_instructor_links_a_private_video_a_learner_earns_its_grade_and_a_copy_of_the_course_plays(Engine engine)
    {
        using var owner = await Account.NewAsync(platform);
        await Lectures.MakePrivateAsync(owner, await Lectures.UploadAsync(platform, owner));
        await using var lms = await TestLms.StartAsync(new(platform.Http.BaseAddress!, "/lti/jwks"));
        await platform.Admin.PostForJsonAsync("/api/v1/lti/platforms", lms.Settings);
        await using var watcher = await Watcher.OpenAsync(engine);

        await OpenAsync(lms.ClaimsOf("teacher", "a"));
        await watcher.UntilAsync("isShown('summary')");
        Find("summary").Click();
        Find("[name=code]").SendKeys($"{(await owner.PostAsync("/api/v1/auth/lti/connections")).GetProperty("code")}{Keys.Enter}");
        await watcher.UntilAsync("isShown('[data-lti-form=link]')");
        Find("[name=graded]").Click();
        Find("[data-lti-form=link] button").Click();
        var link =
            $"{(await Poll.UntilAsync(() => lms.LastItem, item => item is not null, Timely.Within(10), "the link"))!["custom"]!["link"]}";

        await OpenAsync(lms.ClaimsOf("pupil", "a", link));
        await watcher.PlayAsync();
        watcher.Click("media-captions-button");
        await watcher.UntilAsync("captions().cues[0].text === 'Good morning'");
        await watcher.UntilAsync("/is recorded.*100%/.test(document.querySelector('.lti-bar').textContent)");
        await Poll.UntilAsync(() => lms.Scores.Contains(("a", "pupil", 100, "Completed")), Timely.Within(20), "the grade");
        watcher.Browser.SwitchTo().DefaultContent();
        Assert.Equal(1, watcher.Evaluate<int>("stored.size"));

        await OpenAsync(lms.ClaimsOf("next pupil", "b", link, history: "a"));
        await watcher.PlayAsync();

        await OpenAsync(lms.ClaimsOf("stranger", "c", link), hasStorage: false);
        await watcher.UntilAsync("document.body.innerText.includes('approval') && !player", 10);

        IWebElement Find(string selector) => watcher.Browser.FindElement(By.CssSelector(selector));

        async Task OpenAsync(JsonObject claims, bool hasStorage = true)
        {
            await watcher.Browser.Navigate().GoToUrlAsync(lms.PageOf(claims, hasStorage));
            await Poll.UntilAsync(Where, seen => seen.StartsWith("/lti/embed", StringComparison.Ordinal), Timely.Within(10), "the launch");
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
