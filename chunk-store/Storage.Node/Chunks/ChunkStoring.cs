using System.Security.Cryptography;
using Microsoft.AspNetCore.Http.Features;
using Storage.Node.Log;
using Storage.Node.Log.Files;

namespace Storage.Node.Chunks;

/// <summary>
/// PUT and DELETE. A PUT's checks have the specification's order: invalid id (400), existing chunk (200), missing length (400), too large
/// (413), wrong checksum (400), full disk (507). A stored chunk is replaced only if it is corrupt.
/// </summary>
public sealed partial class ChunkStoring(NodeStore store, IOptions<NodeOptions> options, NodeMetrics metrics, ILogger<ChunkStoring> logger)
{
    /// <summary>Disk usage above which no chunk is accepted.</summary>
    public const double MaxDiskPercent = 95;

    /// <summary>Limits the number of PUTs.</summary>
    public ChunkBuffers Buffers { get; } = new(options.Value.ConcurrentWrites);

    public async Task<IResult> PutAsync(string id, HttpContext context, CancellationToken ct)
    {
        context.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>().MaxRequestBodySize = null; // checked below
        if (!ChunkNames.IsValid(id))
        {
            return new DetailResult(Status400BadRequest, "Invalid chunk ID format");
        }

        var expected = ExpectedOf(context.Request);
        if (store.Log.Find(id) is { IsCorrupt: false } there)
        {
            return Existing(id, there, expected, context.Response);
        }

        if (context.Request.ContentLength is not (> 0 and var length))
        {
            return new DetailResult(Status400BadRequest, "Chunk data is empty or its Content-Length is missing");
        }

        if (length > ChunkLimits.MaxBytes)
        {
            return new DetailResult(Status413PayloadTooLarge, "Chunk exceeds the 2MB limit");
        }

        if (!Buffers.TryRent(out var buffer))
        {
            return ChunkRoutes.Busy(metrics);
        }

        using (buffer)
        {
            ChunkRoutes.RequireProgress(context);
            await context.Request.Body.ReadExactlyAsync(buffer.Payload((int)length), ct);
            return await StoreAsync(id, buffer.Frame((int)length), buffer.Payload((int)length), expected, context.Response);
        }
    }

    public async Task<IResult> DeleteAsync(string id, CancellationToken ct)
    {
        try
        {
            return ChunkNames.IsValid(id) && await store.Log.DeleteAsync(id, ct) ? Results.NoContent() : ChunkRoutes.NotFound();
        }
        catch (IOException exception)
        {
            return Refused(id, exception);
        }
    }

    private async Task<IResult> StoreAsync(
        string id,
        Memory<byte> frame,
        ReadOnlyMemory<byte> bytes,
        string? expected,
        HttpResponse response
    )
    {
        var sha256 = SHA256.HashData(bytes.Span);
        if (expected is not null && !(Checksum.TryParse(expected, out var hex) && hex == Convert.ToHexStringLower(sha256)))
        {
            return new DetailResult(Status400BadRequest, "Checksum mismatch");
        }

        if (store.Log.UsedPercent() > MaxDiskPercent)
        {
            return new DetailResult(Status507InsufficientStorage, "Disk usage is above 95%");
        }

        try
        {
            // Not the request's token: the writer still reads the buffer after a disconnect.
            var isNew = await store.Log.PutAsync(id, frame, sha256, CancellationToken.None);
            if (store.Log.Find(id) is not { } entry)
            {
                return ChunkRoutes.NotFound(); // deleted by a concurrent request
            }

            if (!isNew)
            {
                return Existing(id, entry, expected, response);
            }

            Describe(id, entry, response);
            return Results.StatusCode(Status201Created);
        }
        catch (IOException exception)
        {
            return Refused(id, exception);
        }
    }

    /// <summary>Keeps the existing chunk. Answers 409 if the request has another checksum.</summary>
    private static IResult Existing(string id, Entry there, string? expected, HttpResponse response)
    {
        if (Checksum.TryParse(expected, out var hex) && hex != there.ChecksumHex)
        {
            return new DetailResult(Status409Conflict, "Chunk exists with another checksum");
        }

        Describe(id, there, response);
        return Results.StatusCode(Status200OK);
    }

    private static void Describe(string id, Entry entry, HttpResponse response)
    {
        response.Headers.Location = "/chunk/" + id;
        ChunkRoutes.Describe(response, entry);
    }

    private static string? ExpectedOf(HttpRequest request) =>
        request.Headers["X-Chunk-Checksum"].ToString() is { Length: > 0 } chunk ? chunk
        : request.Headers["X-Checksum"].ToString() is { Length: > 0 } plain ? plain
        : null;

    private DetailResult Refused(string id, IOException exception)
    {
        Log.NotDurable(logger, id, exception.Message);
        return exception is DiskFullException
            ? new(Status507InsufficientStorage, "Disk full")
            : new(Status500InternalServerError, "Storage error");
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Error, "{ChunkId} could not be made durable: {Reason}")]
        public static partial void NotDurable(ILogger logger, string chunkId, string reason);
    }
}
