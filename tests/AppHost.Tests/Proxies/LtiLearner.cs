using System.Collections.Concurrent;
using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Testing.Lti;

namespace AppHost.Tests.Proxies;

/// <summary>Makes the requests of a learning platform's frame with an empty cache. Throws unless each succeeds.</summary>
/// <param name="imports">The modules that each script imports. Shared, so that the measurement is not of this parser.</param>
internal sealed partial class LtiLearner(Uri gateway, TestLms lms, ConcurrentDictionary<Uri, Uri[]> imports) : IDisposable
{
    public HttpClient Http { get; } = GatewayLimitTests.Client(gateway, "127.0.0.1");

    public HashSet<Uri> Files { get; } = [];

    public void Dispose() => Http.Dispose();

    public async Task LaunchAsync(JsonObject claims)
    {
        Http.DefaultRequestHeaders.Add("Accept-Language", "de"); // its texts are one more request
        var login = await PostAsync("/lti/login", new("iss", lms.Issuer), new("client_id", lms.ClientId));
        await LoadAsync(NamedBy(gateway, login));
        claims["nonce"] = ValueOf(login, "data-platform").Split("nonce=")[1];
        var page = await PostAsync("/lti/launch", new("id_token", lms.Sign(claims)), new("state", ValueOf(login, "data-state")));
        Assert.Equal(lms.Issuer, ValueOf(page, "data-platform"));
        var launch = await Http.PostForJsonAsync(
            "/api/v1/auth/lti/launch",
            new { id_token = ValueOf(page, "data-id-token"), nonce_verifier = ValueOf(login, "data-verifier") }
        );
        Http.DefaultRequestHeaders.Add("X-Lti-Session", $"{launch.GetProperty("session")}");
    }

    public async Task OpenGradedVideoAsync()
    {
        var page = await Http.GetStringAsync("/lti/embed", Ct);
        await Http.PostForJsonAsync(
            "/api/v1/lti/session/progress",
            new { video_id = ValueOf(page, "data-player"), parts = new string('0', 100) }
        );
        await LoadAsync(NamedBy(gateway, page));
    }

    private static string ValueOf(string page, string attribute) => WebUtility.HtmlDecode(page.Split($" {attribute}=\"")[1].Split('"')[0]);

    private static Uri[] NamedBy(Uri file, string text) =>
        [.. Reference().Matches(text).Select(match => new Uri(file, WebUtility.HtmlDecode(match.Groups["to"].Value)))];

    private async Task<string> PostAsync(string path, params KeyValuePair<string, string>[] fields)
    {
        using FormUrlEncodedContent form = new(fields);
        using var response = await Http.PostAsync(path, form, Ct);
        return await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync(Ct);
    }

    private async Task LoadAsync(Uri[] files)
    {
        foreach (var file in files.Where(each => each.Authority == gateway.Authority).Where(Files.Add))
        {
            var isParsed = file.AbsolutePath.EndsWith(".js", StringComparison.Ordinal) && !imports.ContainsKey(file);
            using var response = await Http.SendAsync(
                HttpMethod.Get,
                file.PathAndQuery,
                ("Accept-Encoding", isParsed ? "identity" : "gzip, br")
            );
            Assert.True(response.StatusCode == HttpStatusCode.OK, $"{response.StatusCode} {file.AbsolutePath}");
            if (isParsed)
            {
                imports[file] = NamedBy(file, await response.Content.ReadAsStringAsync(Ct));
            }

            await LoadAsync(imports.GetValueOrDefault(file, []));
        }
    }

    [GeneratedRegex(
        """(src|href)="(?<to>[^"]*/(assets|stream|web/texts)/[^"]+)"|(from|import|\[data-lti\]"\)&&import\() ?"(?<to>[.]/[^"]+[.]js)""",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex Reference();
}
