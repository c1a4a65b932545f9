using System.Net.Http.Json;
using System.Text.RegularExpressions;
using Lifecycle.Store.Live;

namespace Lifecycle.Tests.Access;

/// <summary>Sends every route of a private video, playlist and channel with each role, and compares the responses with roles.txt.</summary>
public sealed partial class GrantedRouteTests(AllApis apis) : IClassFixture<AllApis>
{
    [Theory]
    [InlineData("videoId", "video")]
    [InlineData("videoId", "playlist")]
    [InlineData("playlistId", "playlist")]
    [InlineData("channelId", "channel")]
    public async Task Every_route_admits_exactly_the_roles_of_its_row(string parameter, string granted)
    {
        var ids = await ContentAsync();
        string[] tokens = [await CallerAsync(null), await CallerAsync("viewer"), await CallerAsync("editor")];
        List<string> seen = [];
        foreach (var service in (string[])["Upload.Api", "Live.Api"])
        {
            var (address, endpoints) = await apis.GetAsync(service);
            using var http = LocalClient.Create(address);
            foreach (
                var (method, path, _) in RouteTable.Served(endpoints.Endpoints).Where(route => route.Method != "HEAD" && IsOf(route.Path))
            )
            {
                var filled = Parameter.Replace(path, name => $"{ids.GetValueOrDefault(name.Groups["name"].Value, Guid.NewGuid())}");
                var outcomes = await Task.WhenAll(tokens.Select(token => SendAsync(http, method, filled, token)));
                seen.Add($"{string.Join(' ', outcomes)}  {method} {path}");
            }
        }

        var rows = File.ReadLines(Repository.PathOf("tests/Lifecycle.Tests/Access/roles.txt")).Where(IsOf).ToList();
        Assert.True(
            seen.ToHashSet().SetEquals(rows),
            string.Join('\n', ["Seen:", .. seen.Except(rows), "Expected:", .. rows.Except(seen)])
        );

        bool IsOf(string route) => Parameter.Match(route).Groups["name"].Value == parameter;

        async Task<string> CallerAsync(string? role)
        {
            var (id, token) = await apis.Host.RegisterAsync(Ct);
            await (role is null ? Task.CompletedTask : apis.Store.GrantAsync(granted, ids[$"{granted}Id"], id, role));
            return token;
        }
    }

    [Fact]
    public async Task A_channel_s_editor_changes_its_title_but_gets_no_key_and_no_say_in_its_audience()
    {
        var channel = (await ContentAsync())["channelId"];
        var (id, token) = await apis.Host.RegisterAsync(Ct);
        await apis.Store.GrantAsync("channel", channel, id, "editor");
        using var editor = LocalClient.Create((await apis.GetAsync("Live.Api")).Address);
        editor.DefaultRequestHeaders.Authorization = new("Bearer", token);

        var changed = await editor.ExpectAsync($"PATCH channels/{channel}", new { title = "Monday", visibility = "private" }, "200");
        Assert.Equal(("Monday", "editor"), (changed.Field("title"), changed.Field("role")));
        Assert.DoesNotContain("key=", $"{changed}{await editor.ExpectAsync($"GET channels/{channel}", null, "200")}");
        foreach (var change in (object[])[new { visibility = "public" }, new { rehearsal = true }, new { privateRecordings = true }])
        {
            Assert.StartsWith("403", (await editor.TryAsync($"PATCH channels/{channel}", change)).Outcome);
        }
    }

    [GeneratedRegex(@"\{(?<name>\w+)\}", RegexOptions.None, 1000)]
    private static partial Regex Parameter { get; }

    /// <summary>Tells a hidden resource from a missing part of it, such as a caption track.</summary>
    [GeneratedRegex("unknown-(?:video|playlist|channel)|no such channel", RegexOptions.None, 1000)]
    private static partial Regex Hidden { get; }

    private static async Task<string> SendAsync(HttpClient http, string method, string path, string token)
    {
        using HttpRequestMessage request = new(new(method), path) { Headers = { Authorization = new("Bearer", token) } };
        request.Content = method is "GET" or "DELETE" ? null : JsonContent.Create(BodyFor(path));
        using var response = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, Ct);
        var status = (int)response.StatusCode;
        return status is 401 or 403 or 429 or >= 500 || (status == 404 && Hidden.IsMatch(await response.Content.ReadAsStringAsync(Ct)))
            ? $"{status}"
            : "yes";
    }

    /// <summary>These routes check their body before their caller.</summary>
    private static object BodyFor(string path) =>
        path.Split('/')[^1] switch
        {
            "videos" => new { video_ids = Array.Empty<Guid>() },
            "reports" => new { reason = "It is mine." },
            _ => new { },
        };

    private async Task<Dictionary<string, object>> ContentAsync()
    {
        var (id, token) = await apis.Host.RegisterAsync(Ct);
        using var owner = apis.Host.Client(token);
        var video = await apis.Store.UploadedAsync(id);
        await apis.Store.FinishAsync(await apis.Store.ClaimAsync());
        await owner.ExpectAsync($"PATCH videos/{video}", new { visibility = "private" }, "200");
        var playlist = await owner.ExpectAsync("POST playlists", new { title = "Cells", video_ids = new[] { video } }, "201");
        var channels = apis.Host.Get<ChannelStore>();
        var channel = (await channels.CreateAsync(id, new("Sunday", Contracts.Access.Visibility.Private), Ct))!.Id;
        await channels.SetPosterAsync(channel, [1], Ct);
        return new(StringComparer.Ordinal)
        {
            ["videoId"] = video,
            ["playlistId"] = Guid.Parse(playlist.Field("id")),
            ["channelId"] = channel,
            ["language"] = "en",
        };
    }
}
