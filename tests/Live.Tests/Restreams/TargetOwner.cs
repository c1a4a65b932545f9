using System.Text.Json;

namespace Live.Tests.Restreams;

/// <summary>The owner of a stream or a channel.</summary>
internal sealed record TargetOwner(LiveHost Host, string Token, string Source, string PushPath)
{
    public string Id => Source.Split('/')[^1];

    public static async Task<TargetOwner> OfStreamAsync(LiveFixture live)
    {
        var host = live.Host;
        var (token, id) = ((await host.AccountAsync()).Token, Requests.NewId());
        await host.PostAsync(Requests.Stream(id), token);
        await live.Store.UntilAsync(id, "PROVISIONING AwaitLifecycleConfirmation"); // an earlier push is refused
        var pushUrl = (await host.GetAsync($"/streams/{id}", token)).Json.GetProperty("ingest").GetProperty("pushUrl");
        return new(host, token, $"/streams/{id}", $"{pushUrl}".Split('/')[^1]);
    }

    public static async Task<TargetOwner> OfChannelAsync(LiveHost host, string settings = """{"title":"Sunday"}""")
    {
        var token = (await host.AccountAsync()).Token;
        var created = await host.SendAsync("POST", "/api/v1/channels", settings, token);
        Assert.True(created.Status == 201, created.Text);
        return new(host, token, $"{created.Headers.Location}", $"{created.Json.GetProperty("pushUrl")}".Split('/')[^1]);
    }

    /// <summary>Calls the channel's own route, or one below it.</summary>
    public Task<Answer> CallAsync(string method, string below = "", string? body = null) =>
        Host.SendAsync(method, Source + below, body, Token);

    public Task<Answer> SendAsync(string method, string target = "", object? body = null) =>
        Host.SendAsync(
            method,
            $"{Source}/restreams/{target}",
            body is null ? null : body as string ?? JsonSerializer.Serialize(body),
            Token
        );

    /// <returns>The target's id.</returns>
    public async Task<string> AddAsync(string url, string key = Rtmp.IngestHost.Path)
    {
        var created = await SendAsync("POST", "", new { url, key });
        Assert.True(created.Status == 201, created.Text);
        return $"{created.Json.GetProperty("id")}";
    }

    /// <summary>Waits until the target's JSON contains the text.</summary>
    public Task UntilAsync(string target, string text, Func<Task>? meanwhile = null) =>
        Poll.UntilAsync(
            async () =>
            {
                await (meanwhile?.Invoke() ?? Task.CompletedTask);
                var targets = (await SendAsync("GET")).Json.GetProperty("restreams").EnumerateArray();
                return $"{targets.Single(each => each.GetProperty("id").ValueEquals(target))}";
            },
            json => json.Contains(text, StringComparison.Ordinal),
            StreamRows.Within,
            text
        );
}
