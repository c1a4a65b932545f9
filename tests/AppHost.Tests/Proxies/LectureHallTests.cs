using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Net.Http.Json;
using System.Text.RegularExpressions;
using AppHost.Tests.Deployments;

namespace AppHost.Tests.Proxies;

/// <summary>A whole platform with its default limits, and all clients at one address.</summary>
[Trait("Category", "Long")]
[Trait("Category", "Alone")]
public sealed partial class LectureHallTests(ITestOutputHelper output)
{
    private const int Viewers = 300;
    private const int Pupils = 30;

    [Fact]
    public async Task A_class_signs_in_and_300_viewers_open_one_page_within_10_seconds()
    {
        await using AppHostProcess run = new("--minimal", "--ephemeral");
        Uri gateway = new((await run.HealthyAsync())["gateway"]);
        using var teacher = await PlatformAccount.RegisterAsync(gateway);
        var video = await teacher.UploadAsync(new ByteArrayContent(await Smoke.ClipAsync()));
        await teacher.PlayAsync(video, Smoke.Within);
        var sessions = await Task.WhenAll(Enumerable.Range(0, Pupils).Select(i => JoinAsync(gateway, $"pupil{i}@example.com")));
        var requests = await RequestsOfAsync(teacher.Http, new(gateway, $"/watch/{video}"));
        Assert.Contains(requests, address => address.AbsolutePath.StartsWith("/assets/player", StringComparison.Ordinal));
        Assert.Contains(requests, address => address.AbsolutePath.Contains("/manifest", StringComparison.Ordinal));

        ConcurrentBag<string> failures = [];
        var watch = Stopwatch.StartNew();
        await Task.WhenAll(Enumerable.Range(0, Viewers).Select(i => OpenAsync(sessions.ElementAtOrDefault(i))));

        output.WriteLine($"{Viewers} viewers with {requests.Count} requests each: {watch.Elapsed.TotalSeconds:0.0} s");
        Assert.Empty(failures);
        Assert.InRange(watch.Elapsed, TimeSpan.Zero, Timely.Within(10));
        await Poll.UntilAsync(
            () => teacher.Http.GetStringAsync($"/api/v1/videos/{video}/analytics", Ct),
            figures => figures.Contains($"\"total\":{{\"views\":{Viewers},", StringComparison.Ordinal),
            Smoke.Within,
            "every view"
        );

        async Task OpenAsync(string? session)
        {
            using var browser = GatewayLimitTests.Client(gateway, "127.0.0.1");
            browser.DefaultRequestHeaders.Add("Accept-Encoding", "gzip, br");
            browser.DefaultRequestHeaders.Add("Cookie", $"videoplatform-session={session}");
            foreach (var address in requests)
            {
                using var response = await browser.GetAsync(address, Ct);
                if (response.StatusCode != HttpStatusCode.OK)
                {
                    failures.Add($"{(int)response.StatusCode} {address.AbsolutePath}");
                }
            }

            using var beacon = await browser.PostAsJsonAsync($"/stream/{video}/beacon", new { startupMs = 500 }, Ct);
            Assert.Equal(HttpStatusCode.NoContent, beacon.StatusCode);
        }
    }

    private static async Task<string?> JoinAsync(Uri gateway, string email)
    {
        using var client = LocalClient.Create(gateway);
        var account = new { email, password = "correct horse battery staple" };
        await client.PostForJsonAsync("/api/v1/auth/register", account);
        return (await client.PostForJsonAsync("/api/v1/auth/login", account)).GetProperty("token").GetString();
    }

    /// <returns>The page, the files that it names, and the modules that these import.</returns>
    private static async Task<List<Uri>> RequestsOfAsync(HttpClient client, Uri page)
    {
        List<Uri> found = [page];
        for (var i = 0; i < found.Count; i++)
        {
            var file = found[i];
            var named = Reference().Matches(await client.GetStringAsync(file, Ct)).Select(match => new Uri(file, match.Groups["to"].Value));
            found.AddRange([.. named.Where(address => address.Authority == page.Authority).Except(found)]);
        }

        return found;
    }

    [GeneratedRegex(
        "(src|href)=\"(?<to>[^\"]*/(assets/|logo|stream/)[^\"]+)\"|(from|import) ?\"(?<to>[.]/[^\"]+[.]js)\"",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex Reference();
}
