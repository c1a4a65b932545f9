using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;

namespace FaultRun.Clients;

internal sealed record Reply(string Request, int Status, HttpResponseHeaders Headers, byte[] Body)
{
    public string Text => Encoding.UTF8.GetString(Body);

    public JsonNode Json => JsonNode.Parse(Body)!;

    public bool IsTemporary => Status is >= 500 or 408 or 423 or 429 || (Status == 409 && Headers.RetryAfter is not null);

    public string Field(string name) => Json[name]!.ToString();

    public string? Header(string name) => Headers.TryGetValues(name, out var values) ? values.First() : null;

    public Reply Expect(params int[] statuses) =>
        statuses.Contains(Status) ? this : throw new InvalidOperationException($"{Request} returned {Status}: {Text}");
}

internal sealed record Account(string Id, string Email);

/// <summary>An HTTP client of the gateway that retries what the API calls temporary.</summary>
internal sealed class Api(Uri gateway, History history, double timeoutSeconds) : IDisposable
{
    /// <summary>Longer than a freeze or a cut, with TCP's retransmission, holds up a request.</summary>
    private const double LateRequestSeconds = 60;

    // Connections are short-lived, so that requests reach every gateway.
    private readonly HttpClient _http = new(
        new SocketsHttpHandler
        {
            UseProxy = false,
            AllowAutoRedirect = false,
            ConnectTimeout = TimeSpan.FromSeconds(2),
            PooledConnectionLifetime = TimeSpan.FromSeconds(2),
        }
    )
    {
        BaseAddress = gateway,
        Timeout = TimeSpan.FromSeconds(timeoutSeconds),
    };

    public Uri Gateway => gateway;

    /// <returns>The new account, for which this client then acts.</returns>
    public async Task<Account> RegisterAsync()
    {
        Credentials account = new($"{Guid.NewGuid():N}@example.com", Guid.NewGuid().ToString());
        var reply = await SendAsync(HttpMethod.Post, "/api/v1/auth/register", account);
        _http.DefaultRequestHeaders.Add("X-API-Key", reply.Expect(201).Field("api_key"));
        return new(reply.Field("id"), account.Email);
    }

    public async Task SignInAsync(Credentials account) =>
        _http.DefaultRequestHeaders.Add(
            "X-API-Key",
            (await SendAsync(HttpMethod.Post, "/api/v1/auth/login", account)).Expect(200).Field("api_key")
        );

    public Api WithToken(string token)
    {
        Api holder = new(gateway, history, timeoutSeconds);
        holder._http.DefaultRequestHeaders.Authorization = new("Bearer", token);
        return holder;
    }

    /// <returns>The response, or <see langword="null"/> if there was none or it asks for a retry.</returns>
    public async Task<Reply?> TryAsync(HttpRequestMessage request)
    {
        using var owned = request;
        var name = $"{request.Method} {request.RequestUri!.OriginalString.Split('?')[0]}";
        try
        {
            using var response = await _http.SendAsync(request);
            Reply reply = new(name, (int)response.StatusCode, response.Headers, await response.Content.ReadAsByteArrayAsync());
            if (!reply.IsTemporary)
            {
                return reply;
            }

            history.Add(new Retried(name, reply.Status.ToString()));
        }
        catch (Exception exception) when (exception is HttpRequestException or SocketException or OperationCanceledException or IOException)
        {
            history.Add(new Retried(name, exception.GetType().Name));
        }

        return null;
    }

    public Task<Reply> SendAsync(Func<HttpRequestMessage> request) => Wait.ForResultAsync("a response", () => TryAsync(request()));

    public Task<Reply> SendAsync(HttpMethod method, string path, object? body = null) =>
        SendAsync(() => new(method, path) { Content = body is null ? null : JsonContent.Create(body) });

    /// <summary>Repeats a change that has no response yet. An earlier attempt may have made it, so a repeat may find nothing.</summary>
    /// <returns>Completes when no attempt can arrive any more, and undo a later change.</returns>
    public async Task<Task> ChangeAsync(HttpMethod method, string path, int status, object? body = null)
    {
        if ((await TryAsync(new(method, path) { Content = body is null ? null : JsonContent.Create(body) }))?.Expect(status) is not null)
        {
            return Task.CompletedTask;
        }

        (await SendAsync(method, path, body)).Expect(status, status == 204 ? 404 : status);
        return Wait.SecondsAsync(LateRequestSeconds);
    }

    public Task DeleteAsync(string path) => ChangeAsync(HttpMethod.Delete, path, 204);

    public void Dispose() => _http.Dispose();
}
