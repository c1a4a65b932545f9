using System.Text.Json;
using Lifecycle.Tests.Webhooks;

namespace Lifecycle.Tests.Moderation;

/// <summary>Internal videos, takedowns, reports, transfers, usage and the audit log, with one host.</summary>
public sealed partial class ModerationTests(SharedStore shared) : IClassFixture<SharedStore>, IAsyncLifetime
{
    private static readonly object _spam = new { reason = "Spam." };

    private readonly TestStore _store = shared.Store;
    private ApiHost _host = null!;
    private TestAccount _owner = null!;
    private TestAccount _member = null!;
    private TestAccount _admin = null!;
    private TestAccount _stranger = null!;

    public async ValueTask InitializeAsync()
    {
        await shared.EmptyAsync();
        await _store.ExecuteAsync("delete from storage_quotas");
        await _store.ExecuteAsync("delete from streams");
        _host = await shared.HostAsync(TestAccount.Nearby);
        _owner = await TestAccount.RegisterAsync(_host, Ct);
        var (id, token) = await _host.RegisterAsync(Ct);
        _member = new(id, _host.Client(token));
        _admin = await TestAccount.AdminAsync(_host, Ct);
        _stranger = new(Guid.Empty, _host.Client());
    }

    public ValueTask DisposeAsync()
    {
        Array.ForEach([_owner, _member, _admin, _stranger], account => account.Http.Dispose());
        return default;
    }

    /// <param name="request">A method, and a path below /api/v1.</param>
    private static Task<JsonElement> SendAsync(TestAccount account, string request, int status = 200, object? body = null) =>
        account.SendAsync(new(request.Split(' ')[0]), $"/api/v1/{request.Split(' ')[1]}", body, status, Ct);

    private static string At(JsonElement json, string path) =>
        path.Split('.').Aggregate(json, (node, name) => name == "0" ? node[0] : node.GetProperty(name)).ToString();

    private static async Task<Guid[]> ListedAsync(TestAccount account, string path) =>
        [
            .. (await SendAsync(account, $"GET {path}"))
                .GetProperty("videos")
                .EnumerateArray()
                .Select(video => video.GetProperty("id").GetGuid()),
        ];

    private async Task<Guid> ReadyAsync(string visibility = "public")
    {
        var video = await _store.UploadedAsync(_owner.Id, name: "zebra.mp4");
        await _store.FinishAsync(await _store.ClaimAsync());
        await SendAsync(_owner, $"PATCH videos/{video}", 200, new { visibility });
        return video;
    }
}
