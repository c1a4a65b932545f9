using System.Text.Json;

namespace EndToEnd.Tests.Browser;

/// <summary>What the first visit of a page costs, with an empty cache.</summary>
[Trait("Category", "Browser")]
public sealed class BudgetTests(Platform platform)
{
    /// <summary>Chromium's profile "Fast 4G".</summary>
    private const int RoundTripMilliseconds = 165,
        DownloadBytesPerSecond = 1_012_500;

    /// <summary>2.5 s in that profile.</summary>
    private const int MaxRoundTrips = 15;

    /// <summary>Leaves out the player and what it plays.</summary>
    private const string Measure = """
        async () => {
            await Promise.all([...document.images].map(image => image.decode()));
            for (let frames = 0; frames < 5; frames++) await new Promise(requestAnimationFrame);
            const paints = await new Promise(seen =>
                new PerformanceObserver(seen).observe({ type: 'largest-contentful-paint', buffered: true }));
            const files = [...performance.getEntriesByType('navigation'), ...performance.getEntriesByType('resource')];
            const own = files.filter(file => !/assets.player|manifest|segment/.test(file.name));
            return {
                paint: paints.getEntries().at(-1).startTime,
                requests: own.length,
                bytes: own.reduce((sum, file) => sum + file.encodedBodySize, 0),
                hasPlayer: own.length < files.length,
                isOwn: files.every(file => new URL(file.name).origin === origin),
            };
        }
        """;

    [Theory]
    [InlineData("/library", false)]
    [InlineData("/watch/", true)]
    public async Task A_page_is_small_and_shown_after_few_round_trips(string path, bool plays)
    {
        using var account = await Account.NewAsync(platform);
        var video = await account.Http.UploadAsync(await Library.ShortClipAsync());
        await platform.EndsAsync(video, "READY");
        await VisitAsync(0, -1); // the first page of a new process
        await VisitAsync(0, -1);
        var visit = await VisitAsync(RoundTripMilliseconds, DownloadBytesPerSecond);
        Assert.InRange(visit.GetProperty("paint").GetDouble() / RoundTripMilliseconds, 1, MaxRoundTrips);
        Assert.InRange(visit.GetProperty("requests").GetDouble(), 3, 20);
        Assert.InRange(visit.GetProperty("bytes").GetDouble(), 1, 150_000);
        Assert.Equal((plays, true), (visit.GetProperty("hasPlayer").GetBoolean(), visit.GetProperty("isOwn").GetBoolean()));

        async Task<JsonElement> VisitAsync(int latency, int download)
        {
            await using var visitor = await Visitor.OpenAsync(platform, account);
            await visitor.LimitNetworkAsync(download: download, latencyMilliseconds: latency);
            await visitor.Page.GotoAsync(plays ? $"{path}{video}" : path);
            var figures = await visitor.Page.EvaluateAsync<JsonElement>(Measure);
            TestContext.Current.TestOutputHelper!.WriteLine($"{latency} ms a round trip: {figures}");
            return figures;
        }
    }
}
