using System.Text.Json;
using Lifecycle.Tests.Webhooks;

namespace Lifecycle.Tests.Courses;

/// <summary>Chapters, authors, playlists and share links, with one host.</summary>
public sealed partial class CourseTests(SharedStore shared) : IClassFixture<SharedStore>, IAsyncLifetime
{
    /// <summary>An address can fail this many times, plus two. Small, so that no bucket refills during a test.</summary>
    private const int ClassSize = 3;

    private readonly TestStore _store = shared.Store;
    private ApiHost _host = null!;
    private TestAccount _owner = null!;
    private TestAccount _member = null!;
    private TestAccount _stranger = null!;

    public async ValueTask InitializeAsync()
    {
        _host = await shared.HostAsync([
            .. TestAccount.Nearby,
            ("ratelimit:usersPerAddress", $"{ClassSize}"),
            ("ratelimit:loginBurst", "2"),
            ("ratelimit:loginsPerMinute", "0.01"),
        ]);
        (_owner, _member, _stranger) = (await SignedInAsync(), await SignedInAsync(), new(Guid.Empty, _host.Client()));
    }

    public ValueTask DisposeAsync()
    {
        Array.ForEach([_owner, _member, _stranger], account => account.Http.Dispose());
        return default;
    }

    [Fact]
    public async Task An_author_is_anonymous_until_a_name_is_chosen_and_shows_only_what_is_listed()
    {
        Guid[] videos = [await ReadyAsync("public"), await ReadyAsync("internal"), await ReadyAsync("unlisted"), await ReadyAsync()];
        await ReadyAsync("public", _member);
        var listed = await PlaylistAsync("public", videos);
        await PlaylistAsync("unlisted", videos);
        var page = $"GET public/authors/{_owner.Id}";
        await SendAsync(_stranger, page, 404);
        Assert.DoesNotContain($"{_owner.Id}", $"{await SendAsync(_stranger, $"GET public/videos/{videos[0]}")}");

        await SendAsync(_owner, "PUT profile", 400, new { display_name = "Me <me@example.com>" });
        await SendAsync(_owner, "PUT profile", 200, new { display_name = " Biología " });
        foreach (var request in (string[])[page, $"GET public/videos/{videos[0]}", $"GET public/playlists/{listed}"])
        {
            var text = $"{await SendAsync(_stranger, request)}";
            Assert.Contains("\"display_name\":\"Biología\"", text);
            Assert.DoesNotContain("@", text);
        }

        Assert.Equal([videos[0]], Ids(await SendAsync(_stranger, page)));
        Assert.Equal([videos[1], videos[0]], Ids(await SendAsync(_member, page)));
        Assert.Equal([listed], Ids(await SendAsync(_member, page), "playlists"));
        Assert.Equal([listed], Ids(await SendAsync(_stranger, page), "courses"));
        Assert.Equal("2", At(await SendAsync(_stranger, page), "courses.0.lessons")); // the public and the unlisted one
        Assert.Equal("3", At(await SendAsync(_member, page), "courses.0.lessons"));

        await SendAsync(_owner, "PUT profile", 200, new { display_name = "" });
        await SendAsync(_stranger, page, 404);
    }

    /// <param name="request">A method, and a path below /api/v1.</param>
    private static Task<JsonElement> SendAsync(TestAccount account, string request, int status = 200, object? body = null) =>
        account.SendAsync(new(request.Split(' ')[0]), $"/api/v1/{request.Split(' ')[1]}", body, status, Ct);

    private static string At(JsonElement json, string path) =>
        path.Split('.').Aggregate(json, (node, name) => name == "0" ? node[0] : node.GetProperty(name)).ToString();

    private static Guid[] Ids(JsonElement json, string list = "videos") =>
        [.. json.GetProperty(list).EnumerateArray().Select(each => each.GetProperty("id").GetGuid())];

    private async Task<TestAccount> SignedInAsync()
    {
        var (id, token) = await _host.RegisterAsync(Ct);
        return new(id, _host.Client(token));
    }

    private async Task<Guid> ReadyAsync(string visibility = "private", TestAccount? owner = null)
    {
        var video = await _store.UploadedAsync((owner ?? _owner).Id);
        await _store.FinishAsync(await _store.ClaimAsync());
        await SendAsync(owner ?? _owner, $"PATCH videos/{video}", 200, new { visibility });
        return video;
    }

    private async Task<Guid> PlaylistAsync(string? visibility, params Guid[] videos) =>
        Guid.Parse(
            At(
                await SendAsync(
                    _owner,
                    "POST playlists",
                    201,
                    new
                    {
                        title = "Cells",
                        visibility,
                        video_ids = videos,
                    }
                ),
                "id"
            )
        );
}
