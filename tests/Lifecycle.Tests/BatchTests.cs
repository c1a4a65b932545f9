using System.Text.Json;
using Lifecycle.Tests.Webhooks;

namespace Lifecycle.Tests;

/// <summary><c>POST /api/v1/videos/batch</c>.</summary>
public sealed class BatchTests(SharedStore shared) : IClassFixture<SharedStore>, IAsyncLifetime
{
    private const string Path = "/api/v1/videos/batch";

    private readonly TestStore _store = shared.Store;
    private TestAccount _owner = null!;

    public async ValueTask InitializeAsync() => _owner = await TestAccount.RegisterAsync(await shared.HostAsync(), Ct);

    public ValueTask DisposeAsync()
    {
        _owner.Http.Dispose();
        return default;
    }

    [Fact]
    public async Task Each_video_gets_the_answer_that_it_would_get_alone()
    {
        var (first, second, foreign) = (
            await _store.UploadedAsync(_owner.Id),
            await _store.UploadedAsync(_owner.Id),
            await _store.UploadedAsync()
        );
        string?[] ids = [$"{first}", $"{foreign}", $"{second}", "../../jobs", null, ""];
        var deleted = await RunAsync(new { ids, action = "delete" });
        Assert.Equal(ids, deleted.Select(result => result.GetProperty("id").GetString()));
        Assert.Equal([204, 404, 204, 404, 404, 404], deleted.Select(result => result.GetProperty("status").GetInt32()));
        Assert.Equal([null, "There is no such video.", null], deleted.Take(3).Select(result => result.GetProperty("detail").GetString()));
        Assert.Equal(2, await CountAsync("deleted"));

        var restored = await RunAsync(new { ids = (Guid[])[first, second, foreign], action = "restore" });
        Assert.Equal([200, 200, 404], restored.Select(result => result.GetProperty("status").GetInt32()));
        Assert.Equal((0, 2), (await CountAsync("deleted"), await CountAsync("pending")));
    }

    [Fact]
    public async Task A_patch_changes_all_videos_and_one_that_is_invalid_none()
    {
        var ids = (Guid[])[await _store.UploadedAsync(_owner.Id), await _store.UploadedAsync(_owner.Id)];
        Assert.All(await RunAsync(new { ids, set = new { visibility = "public", title = "Ä \"film\"" } }), result =>
            Assert.Equal((200, JsonValueKind.Null), (result.GetProperty("status").GetInt32(), result.GetProperty("detail").ValueKind))
        );
        Assert.All(await RunAsync(new { ids, set = new { visibility = "secret" } }), result =>
            Assert.Equal(
                (400, "visibility must be public, unlisted, internal or private."),
                (result.GetProperty("status").GetInt32(), result.GetProperty("detail").GetString())
            )
        );
        foreach (var id in ids)
        {
            var video = await _owner.GetAsync($"/api/v1/videos/{id}", Ct);
            Assert.Equal(("public", "Ä \"film\""), (video.GetProperty("visibility").GetString(), video.GetProperty("title").GetString()));
        }
    }

    [Theory]
    [InlineData("""{}""")]
    [InlineData("""{"ids":[],"action":"delete"}""")]
    [InlineData("""{"ids":["a"]}""")]
    [InlineData("""{"ids":["a"],"action":"publish"}""")]
    [InlineData("""{"ids":["a"],"action":"delete","set":{}}""")]
    [InlineData("""{"ids":["a"],"set":[]}""")]
    [InlineData("""{"ids":["a"],"set":null}""")]
    [InlineData("""{"ids":[101 ids],"action":"delete"}""")]
    public async Task A_request_that_says_nothing_or_too_much_is_400(string body)
    {
        var text = body.Replace("101 ids", string.Join(',', Enumerable.Repeat("\"a\"", 101)), StringComparison.Ordinal);
        await _owner.SendAsync(HttpMethod.Post, Path, JsonElement.Parse(text), 400, Ct);
    }

    private async Task<List<JsonElement>> RunAsync(object request) =>
        [.. (await _owner.SendAsync(HttpMethod.Post, Path, request, 200, Ct)).GetProperty("results").EnumerateArray()];

    private async Task<int> CountAsync(string status) =>
        (await _owner.GetAsync($"/api/v1/videos?status={status}", Ct)).GetProperty("videos").GetArrayLength();
}
