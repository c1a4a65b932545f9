using System.Net;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text.Json;
using AppHost.Tests.Deployments;
using Testing.Media;
using static AppHost.Tests.Releases.UnusualAccounts;

namespace AppHost.Tests.Releases;

/// <summary>What releases store since 1.0.0: a class with an open offer, grants, the site's settings, and a graded LTI link.</summary>
internal sealed class StoredSchool : IAsyncDisposable
{
    private const string Admin = "admin@school.example";
    private const string Teacher = UmlautName;
    private const string Invited = "max@sch\u00fcle.example";

    private readonly UnusualAccounts _accounts = new();
    private readonly StoredCourse _course = new();
    private List<string> _facts = [];
    private string _offer = "";
    private Guid _group;
    private Guid _playlist;
    private Guid _forClass;
    private Guid _inPlaylist;

    /// <summary>Only the release gets these, so later platforms must find the admin in the data.</summary>
    public static (string Name, string Value)[] AdminSettings => [("Accounts__AdminEmail", Admin), ("Accounts__AdminPassword", Password)];

    public async Task WriteAsync(Uri gateway, Func<PlatformAccount, Task<Guid>> upload)
    {
        await _accounts.WriteAsync(gateway);
        using var admin = await SignInAsync(gateway, Admin);
        using var teacher = await SignInAsync(gateway, Teacher);
        using var uploader = _accounts.At(gateway, Teacher);
        (_forClass, _inPlaylist) = (await upload(uploader), await upload(uploader));
        await SendAsync(teacher, HttpMethod.Patch, $"videos/{_forClass}", new { visibility = "private" });
        await SendAsync(teacher, HttpMethod.Patch, $"videos/{_inPlaylist}", new { visibility = "private" });
        var playlist = new
        {
            title = "Week 1",
            visibility = "private",
            video_ids = new[] { _inPlaylist },
        };
        _playlist = (await teacher.PostForJsonAsync("/api/v1/playlists", playlist)).GetProperty("id").GetGuid();

        await WriteClassAsync(admin, teacher);
        await SendAsync(teacher, HttpMethod.Put, $"videos/{_forClass}/access/{_group}", new { role = "viewer" });
        await SendAsync(teacher, HttpMethod.Put, $"playlists/{_playlist}/access/{_accounts.IdOf(Punycode)}", new { role = "editor" });
        await WriteSiteAsync(admin);
        await _course.WriteAsync(admin, teacher, _forClass);
        _facts = await ReadFactsAsync(admin);
    }

    /// <param name="isRestored">A restore ends all offers, because they can have been used or withdrawn since the backup.</param>
    public async Task CheckAsync(Uri gateway, bool isRestored)
    {
        await _accounts.CheckAsync(gateway);
        using var admin = await SignInAsync(gateway, Admin);
        await Poll.UntilAsync(
            async () => string.Join('\n', _facts.Except(await ReadFactsAsync(admin))),
            missing => missing == "",
            Timely.Within(15), // the site's settings are cached for 10 s
            "all that the release has shown"
        );
        Assert.Equal((true, false), await CanWatchAsync(gateway, UmlautDomain));
        Assert.Equal((false, true), await CanWatchAsync(gateway, Punycode));
        await _course.CheckAsync(gateway);

        using var guest = LocalClient.Create(gateway);
        using var joined = await guest.PostAsJsonAsync("/api/v1/auth/offer/join", new { token = _offer, Password }, Ct);
        if (isRestored)
        {
            await joined.ProblemAsync(404, "unknown-link");
            return;
        }

        Assert.True(joined.IsSuccessStatusCode, await joined.Content.ReadAsStringAsync(Ct));
        Assert.Equal((true, false), await CanWatchAsync(gateway, Invited));
    }

    public ValueTask DisposeAsync() => _course.DisposeAsync();

    private static Task SendAsync(HttpClient http, HttpMethod method, string path, object body) =>
        SendAsync(http, method, path, (HttpContent)JsonContent.Create(body));

    private static async Task SendAsync(HttpClient http, HttpMethod method, string path, HttpContent body)
    {
        using HttpRequestMessage request = new(method, $"/api/v1/{path}") { Content = body };
        using var response = await http.SendAsync(request, Ct);
        Assert.True(response.IsSuccessStatusCode, $"{method} {path}: {await response.Content.ReadAsStringAsync(Ct)}");
    }

    private static async Task WriteSiteAsync(HttpClient admin)
    {
        var site = new
        {
            name = "Goethe-Schule",
            accent_color = "#0b6e4f",
            front_page_text = "Grüß Gott!",
            imprint_url = "https://school.example/imprint",
        };
        await SendAsync(admin, HttpMethod.Patch, "site", site);
        var logo = await Sources.MakeAsync("logo", "png", [.. Sources.Inputs("testsrc2=s=128x32"), "-frames:v", "1"]);
        using ByteArrayContent image = new(await File.ReadAllBytesAsync(logo, Ct)) { Headers = { ContentType = new("image/png") } };
        await SendAsync(admin, HttpMethod.Put, "site/logo", image);
    }

    /// <summary>Returns a line for each value, so that a later version can add fields.</summary>
    private static IEnumerable<string> Flatten(string path, JsonElement json) =>
        json.ValueKind switch
        {
            JsonValueKind.Object => json.EnumerateObject().SelectMany(field => Flatten($"{path}.{field.Name}", field.Value)),
            JsonValueKind.Array => json.EnumerateArray()
                .SelectMany((item, index) => Flatten($"{path}[{index}]", item))
                .Append($"{path} has {json.GetArrayLength()}"),
            _ => [$"{path} = {json}"],
        };

    private async Task WriteClassAsync(HttpClient admin, HttpClient teacher)
    {
        _group = (await admin.PostForJsonAsync("/api/v1/groups", new { name = "Übung 7b" })).GetProperty("id").GetGuid();
        await SendAsync(admin, HttpMethod.Put, $"groups/{_group}/members/{_accounts.IdOf(Teacher)}", new { role = "manager" });
        await SendAsync(admin, HttpMethod.Put, $"groups/{_group}/members/{_accounts.IdOf(UmlautDomain)}", new { role = "member" });
        await SendAsync(teacher, HttpMethod.Post, $"groups/{_group}/members", new StringContent(Invited, null, "text/csv"));
        var offers = await teacher.GetFromJsonAsync<JsonElement>($"/api/v1/groups/{_group}/offers", Ct);
        _offer = $"{Assert.Single(offers.GetProperty("offers").EnumerateArray()).GetProperty("url")}".Split('#')[1];
    }

    private async Task<List<string>> ReadFactsAsync(HttpClient admin)
    {
        using var teacher = await SignInAsync(admin.BaseAddress!, Teacher);
        (HttpClient Reader, string Path)[] pages =
        [
            (admin, $"groups/{_group}"),
            (admin, $"groups/{_group}/members"),
            (admin, "site"),
            (admin, "lti/platforms"),
            (admin, "auth/lti/keys"),
            (teacher, "lti/uses"),
            (teacher, "auth/lti/connections"),
            (teacher, $"videos/{_forClass}/access"),
            (teacher, $"videos/{_inPlaylist}/access"),
            (teacher, $"playlists/{_playlist}/access"),
        ];
        using var logo = await admin.GetAsync("/api/v1/site/logo", Ct);
        List<string> facts =
        [
            $"logo {logo.StatusCode} {Convert.ToHexString(SHA256.HashData(await logo.Content.ReadAsByteArrayAsync(Ct)))}",
        ];
        foreach (var (reader, path) in pages)
        {
            var text = await reader.GetStringAsync($"/api/v1/{path}", Ct);
            facts.AddRange(Flatten(path, JsonElement.Parse(text.Replace(reader.BaseAddress!.Authority, "HOST", StringComparison.Ordinal))));
        }

        return facts;
    }

    private async Task<(bool ForClass, bool InPlaylist)> CanWatchAsync(Uri gateway, string email)
    {
        using var viewer = await SignInAsync(gateway, email);
        return (await PlaysAsync(_forClass), await PlaysAsync(_inPlaylist));

        async Task<bool> PlaysAsync(Guid video)
        {
            using var page = await viewer.GetAsync($"/api/v1/public/videos/{video}", Ct);
            if (page.StatusCode == HttpStatusCode.NotFound)
            {
                return false;
            }

            Uri manifest = new($"{(await page.JsonAsync()).GetProperty("playback").GetProperty("hls")}");
            Assert.StartsWith("#EXTM3U", await viewer.GetStringAsync(manifest.PathAndQuery, Ct), StringComparison.Ordinal);
            return true;
        }
    }
}
