using System.Collections.Concurrent;
using System.Net;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Storage.Protocol.Chunks;
using Storage.Protocol.Erasure;
using Storage.Tests.Nodes.Logs;

namespace Storage.Tests.Chunks;

internal sealed record Asked(string Method, string Id, string? Authorization, string? Checksum);

/// <summary>A node in memory with the PUT and GET routes of the V-Stack API. Tests can make it misbehave.</summary>
internal sealed class ChunkServer : IAsyncDisposable
{
    private static readonly TimeSpan _within = TimeSpan.FromSeconds(30);

    private readonly WebApplication _app;
    private int _aborted;

    private ChunkServer()
    {
        _app = LocalServer.Create();
        _app.Run(async context =>
        {
            if (context.Request.Path == "/ping")
            {
                if (!await MisbehavesAsync(context))
                {
                    context.Response.Headers["X-Node-ID"] = "test";
                }

                return;
            }

            var id = IdOf(context);
            Requests.Enqueue(
                new(context.Request.Method, id, context.Request.Headers.Authorization, context.Request.Headers["X-Chunk-Checksum"])
            );
            try
            {
                if (!await MisbehavesAsync(context))
                {
                    await (HttpMethods.IsPut(context.Request.Method) ? PutAsync(context, id) : GetAsync(context, id));
                }
            }
            catch (OperationCanceledException) when (context.RequestAborted.IsCancellationRequested)
            {
                // Not in a callback of the token: the request can end, and remove that callback, before it has run.
                Interlocked.Increment(ref _aborted);
                throw;
            }
        });
    }

    public ConcurrentDictionary<string, byte[]> Chunks { get; } = new(StringComparer.Ordinal);

    public ConcurrentQueue<Asked> Requests { get; } = new();

    public string Url => _app.Urls.Single();

    /// <summary>Returns true if it has answered a request itself. Also called for pings.</summary>
    public Func<HttpContext, Task<bool>>? Misbehave { get; set; }

    public static async Task<ChunkServer> StartAsync(Func<HttpContext, Task<bool>>? misbehave = null)
    {
        ChunkServer server = new() { Misbehave = misbehave };
        await server._app.StartAsync();
        return server;
    }

    public static async Task<ChunkServer[]> StartAsync(int count) =>
        await Task.WhenAll(Enumerable.Range(0, count).Select(_ => StartAsync()));

    public Task AskedAsync(int times) => Poll.UntilAsync(() => Requests.Count, count => count >= times, _within, $"{times} requests");

    public Task AbortedAsync() =>
        Poll.UntilAsync(() => Volatile.Read(ref _aborted), count => count > 0, _within, "a request that its client gave up");

    public async ValueTask DisposeAsync()
    {
        using CancellationTokenSource now = new();
        await now.CancelAsync();
        await _app.StopAsync(now.Token); // does not wait for requests that hang
        await _app.DisposeAsync();
    }

    /// <returns>The chunk that a request asks for, or <see langword="null"/> for a ping or a missing chunk.</returns>
    public byte[]? ChunkOf(HttpContext context) => Chunks.GetValueOrDefault(IdOf(context));

    private static string IdOf(HttpContext context) => context.Request.Path.Value!.Split('/')[^1];

    private Task<bool> MisbehavesAsync(HttpContext context) => Misbehave?.Invoke(context) ?? Task.FromResult(false);

    private async Task PutAsync(HttpContext context, string id)
    {
        using MemoryStream body = new();
        await context.Request.Body.CopyToAsync(body, context.RequestAborted);
        context.Response.StatusCode = Chunks.TryAdd(id, body.ToArray()) ? StatusCodes.Status201Created : StatusCodes.Status200OK;
        context.Response.Headers.ETag = Convert.ToHexStringLower(SHA256.HashData(Chunks[id]));
    }

    private async Task GetAsync(HttpContext context, string id)
    {
        if (!Chunks.TryGetValue(id, out var bytes))
        {
            context.Response.StatusCode = StatusCodes.Status404NotFound;
            return;
        }

        context.Response.ContentLength = bytes.Length;
        await context.Response.Body.WriteAsync(bytes, context.RequestAborted);
    }
}

/// <summary>Answers with a stream and without a socket, so that the stream sees each read.</summary>
/// <param name="declared">The Content-Length.</param>
internal sealed class StreamingNode(Stream body, HttpStatusCode status = HttpStatusCode.OK, long? declared = null) : HttpMessageHandler
{
    protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
        Task.FromResult(new HttpResponseMessage(status) { Content = new StreamContent(body) { Headers = { ContentLength = declared } } });
}

internal static class Misbehaviour
{
    public static Func<HttpContext, Task<bool>> Abort { get; } =
        context =>
        {
            context.Abort();
            return Task.FromResult(true);
        };

    /// <summary>Sends every chunk of a node with a changed byte.</summary>
    public static Func<HttpContext, Task<bool>> Corrupt(ChunkServer node) =>
        async context => node.ChunkOf(context) is { } chunk && await Body([.. chunk[..^1], (byte)~chunk[^1]], chunk.Length)(context);

    /// <summary>Sends a node's chunks at about 20 KB/s, but answers pings.</summary>
    public static Func<HttpContext, Task<bool>> Slow(ChunkServer node) =>
        async context =>
        {
            if (node.ChunkOf(context) is not { } chunk)
            {
                return false;
            }

            context.Response.ContentLength = chunk.Length;
            foreach (var piece in chunk.Chunk(2048))
            {
                await Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System, context.RequestAborted);
                await context.Response.Body.WriteAsync(piece, context.RequestAborted);
            }

            return true;
        };

    public static Func<HttpContext, Task<bool>> Hang { get; } =
        async context =>
        {
            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, context.RequestAborted);
            return true;
        };

    /// <summary>Waits until the gate opens, then lets the node answer.</summary>
    public static Func<HttpContext, Task<bool>> WaitFor(Task gate) =>
        async context =>
        {
            await gate.WaitAsync(context.RequestAborted);
            return false;
        };

    public static Func<HttpContext, Task<bool>> Status(int status, string? location = null) =>
        context =>
        {
            context.Response.StatusCode = status;
            context.Response.Headers.Location = location;
            return Task.FromResult(true);
        };

    /// <param name="declared">The Content-Length, or <see langword="null"/> for a chunked body.</param>
    /// <param name="hangs">Whether the response hangs before its end.</param>
    public static Func<HttpContext, Task<bool>> Body(byte[] bytes, long? declared, bool hangs = false) =>
        async context =>
        {
            context.Response.ContentLength = declared;
            await context.Response.Body.WriteAsync(bytes, context.RequestAborted);
            await context.Response.Body.FlushAsync(context.RequestAborted);
            if (hangs)
            {
                await Hang(context);
            }
            else if (declared > bytes.Length)
            {
                context.Abort();
            }

            return true;
        };

    public static Func<HttpContext, Task<bool>> EndlessBody { get; } =
        async context =>
        {
            while (true)
            {
                await context.Response.Body.WriteAsync(new byte[65_536], context.RequestAborted);
            }
        };
}

/// <summary>Test chunks and their places.</summary>
internal static class Sample
{
    public const string ChunkId = "0196fd6e-93a5-7a2b-8d25-1f0f2a5e6b7c-chunk-000";

    public static byte[] Bytes(int count = 100_000) => LogHost.Bytes(count, count);

    public static ChunkPlace Replicated(byte[] chunk, params IEnumerable<string> replicas) =>
        new(ChunkId, 0, chunk.Length, Storage.Protocol.Checksum.HexOf(chunk), RedundancyMode.Replication, [.. replicas], []);

    /// <summary>Stores each fragment on the node with its index.</summary>
    public static ChunkPlace Coded(byte[] chunk, ChunkServer[] nodes, params IEnumerable<string> rebuilding)
    {
        var shards = ErasureCode.Encode(chunk);
        for (var i = 0; i < shards.Length; i++)
        {
            nodes[i].Chunks[Storage.Protocol.ChunkNames.Fragment(ChunkId, i)] = shards[i];
        }

        return new(
            ChunkId,
            0,
            chunk.Length,
            Storage.Protocol.Checksum.HexOf(chunk),
            RedundancyMode.ErasureCoding,
            [.. rebuilding],
            [
                .. shards.Select(
                    (shard, i) =>
                        new FragmentPlace(
                            Storage.Protocol.ChunkNames.Fragment(ChunkId, i),
                            i,
                            nodes[i].Url,
                            shard.Length,
                            Storage.Protocol.Checksum.HexOf(shard)
                        )
                ),
            ]
        );
    }
}
