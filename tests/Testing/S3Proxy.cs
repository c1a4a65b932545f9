using System.Collections.Concurrent;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Testing;

/// <summary>A fault in the store's response to one GET.</summary>
/// <param name="PauseAt">Bytes after which the response waits for <paramref name="Until"/>, or -1.</param>
/// <param name="CutAt">Bytes after which the connection breaks, or -1.</param>
/// <param name="Corrupt">Whether the last byte is changed.</param>
public sealed record GetFault(long PauseAt = -1, Task? Until = null, long CutAt = -1, bool Corrupt = false);

/// <summary>A proxy to the real S3 server that counts the reads of each object and injects faults.</summary>
public sealed class S3Proxy : IAsyncDisposable
{
    private const int Step = 16 * 1024;

    private readonly WebApplication _app;
    private readonly HttpClient _client = new(new SocketsHttpHandler { AllowAutoRedirect = false, UseProxy = false });
    private readonly ConcurrentQueue<string> _gets = new();
    private int _abandoned;
    private readonly Uri _target;

    private S3Proxy(Uri target)
    {
        _target = target;
        _app = LocalServer.Create();
        _app.Run(ForwardAsync);
    }

    /// <summary>Returns the fault for a GET, given the object's key and the number of its GETs so far, including this one.</summary>
    public Func<string, int, GetFault?> OnGet { get; set; } = (_, _) => null;

    /// <summary>Decides which requests the store refuses with 403.</summary>
    public Func<HttpRequest, bool> Refuses { get; set; } = _ => false;

    /// <summary>Runs before a request is forwarded.</summary>
    public Func<HttpRequest, Task> Before { get; set; } = _ => Task.CompletedTask;

    /// <summary>Can respond instead of the store, and returns whether it has.</summary>
    public Func<HttpContext, Task<bool>> Responds { get; set; } = _ => Task.FromResult(false);

    /// <summary>Whether every request fails with 503.</summary>
    public bool IsDown { get; set; }

    public Uri Address => new(_app.Urls.First());

    public static async Task<S3Proxy> OpenAsync(Uri target)
    {
        S3Proxy proxy = new(target);
        await proxy._app.StartAsync();
        return proxy;
    }

    public int GetsOf(string key) => _gets.Count(seen => seen == key);

    public int Gets => _gets.Count;

    /// <summary>The number of responses that were not read to the end.</summary>
    public int Abandoned => _abandoned;

    public async ValueTask DisposeAsync()
    {
        await _app.DisposeAsync();
        _client.Dispose();
    }

    private async Task ForwardAsync(HttpContext context)
    {
        if (IsDown)
        {
            context.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
            return;
        }

        if (Refuses(context.Request))
        {
            context.Response.StatusCode = StatusCodes.Status403Forbidden;
            await context.Response.WriteAsync("<Error><Code>AccessDenied</Code><Message>Not now.</Message></Error>");
            return;
        }

        await Before(context.Request);
        if (await Responds(context))
        {
            return;
        }

        GetFault? fault = null;
        if (
            HttpMethods.IsGet(context.Request.Method)
            && !context.Request.QueryString.HasValue
            && context.Request.Path.Value!.Split('/', 3) is [_, _, var key]
        )
        {
            _gets.Enqueue(key);
            fault = OnGet(key, GetsOf(key));
        }

        using HttpRequestMessage request = new(
            new(context.Request.Method),
            new Uri(_target, context.Request.Path + context.Request.QueryString)
        );
        request.Content = context.Request is { ContentLength: null, Headers.TransferEncoding.Count: 0 }
            ? null
            : new StreamContent(context.Request.Body);
        foreach (var header in context.Request.Headers)
        {
            // Forwards all headers, including Host, because they are part of the signature.
            if (!request.Headers.TryAddWithoutValidation(header.Key, (IEnumerable<string?>)header.Value))
            {
                request.Content?.Headers.TryAddWithoutValidation(header.Key, (IEnumerable<string?>)header.Value);
            }
        }

        using var response = await _client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, context.RequestAborted);
        context.Response.StatusCode = (int)response.StatusCode;
        foreach (
            var header in response
                .Headers.Concat(response.Content.Headers)
                .Where(header => header.Key is not ("Transfer-Encoding" or "Connection"))
        )
        {
            context.Response.Headers[header.Key] = header.Value.ToArray();
        }

        try
        {
            await CopyAsync(
                await response.Content.ReadAsStreamAsync(context.RequestAborted),
                context,
                fault ?? new(),
                response.Content.Headers.ContentLength ?? -1
            );
        }
        catch (OperationCanceledException)
        {
            Interlocked.Increment(ref _abandoned);
        }
    }

    private static async Task CopyAsync(Stream source, HttpContext context, GetFault fault, long length)
    {
        var buffer = new byte[Step];
        long sent = 0;
        var paused = fault.PauseAt < 0;
        while (true)
        {
            if (!paused && sent >= fault.PauseAt)
            {
                paused = true;
                await context.Response.Body.FlushAsync(context.RequestAborted);
                await fault.Until!.WaitAsync(context.RequestAborted);
            }

            var most = Math.Min(paused ? Step : fault.PauseAt - sent, fault.CutAt < 0 ? Step : Math.Max(0, fault.CutAt - sent));
            var count = most == 0 ? 0 : await source.ReadAsync(buffer.AsMemory(0, (int)Math.Min(Step, most)), context.RequestAborted);
            if (fault.CutAt >= 0 && sent >= fault.CutAt)
            {
                await context.Response.Body.FlushAsync(context.RequestAborted);
                context.Abort();
                return;
            }

            if (count == 0)
            {
                return;
            }

            sent += count;
            if (fault.Corrupt && sent == length)
            {
                buffer[count - 1] ^= 1;
            }

            await context.Response.Body.WriteAsync(buffer.AsMemory(0, count), context.RequestAborted);
        }
    }
}
