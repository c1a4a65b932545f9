using Storage.Node.Log;

namespace Storage.Node.Chunks;

/// <summary>GET and HEAD. Every GET reads the whole chunk into memory and verifies it before it sends the first byte.</summary>
public sealed partial class ChunkReading(
    NodeStore store,
    IOptions<NodeOptions> options,
    NodeMetrics metrics,
    TimeProvider time,
    ILogger<ChunkReading> logger
)
{
    /// <summary>
    /// Longer bodies are sent without a copy. Kestrel accepts shorter ones without waiting for the client, so that their buffers could stay
    /// in use after the request.
    /// </summary>
    private const int MaxCopied = 64 << 10;

    private static readonly TimeSpan _slow = TimeSpan.FromMilliseconds(10);

    /// <summary>Limits the number of GETs. PUTs have their own buffers, so that readers do not block writers.</summary>
    public ChunkBuffers Buffers { get; } = new(options.Value.ConcurrentReads);

    /// <summary>Reports a corrupt chunk as missing, so that the caller stores it again.</summary>
    public IResult Head(string id, HttpResponse response)
    {
        if (!ChunkNames.IsValid(id) || store.Log.Find(id) is not { IsCorrupt: false } entry)
        {
            return ChunkRoutes.NotFound();
        }

        Describe(response, entry);
        response.ContentLength = entry.Length;
        return Results.Empty;
    }

    public async Task<IResult> GetAsync(string id, HttpContext context, CancellationToken ct)
    {
        var started = time.GetTimestamp();
        if (!ChunkNames.IsValid(id) || store.Log.Find(id) is not { } found)
        {
            return ChunkRoutes.NotFound();
        }

        if (!found.IsCorrupt && IsKnown(context.Request, found))
        {
            Describe(context.Response, found);
            return Results.StatusCode(Status304NotModified);
        }

        if (!Buffers.TryRent(out var buffer))
        {
            return ChunkRoutes.Busy(metrics);
        }

        using (buffer)
        {
            var bytes = buffer.Payload(ChunkLimits.MaxBytes);
            if (Read(id, bytes.Span, out var refusal) is not { } entry)
            {
                return refusal;
            }

            Took(id, time.GetElapsedTime(started));
            ChunkRoutes.RequireProgress(context);
            return await SendAsync(context, entry, buffer, ct);
        }
    }

    private Entry? Read(string id, Span<byte> into, out IResult refusal)
    {
        refusal = ChunkRoutes.NotFound();
        try
        {
            return store.Log.Read(id, into);
        }
        catch (InvalidDataException exception)
        {
            Log.Corrupt(logger, exception.Message);
            refusal = new DetailResult(Status500InternalServerError, "Chunk corruption detected");
        }
        catch (IOException exception)
        {
            Log.Unreadable(logger, id, exception.Message);
            refusal = new DetailResult(Status500InternalServerError, "Storage error");
        }

        return null;
    }

    private static async Task<IResult> SendAsync(HttpContext context, Entry entry, RentedBuffer buffer, CancellationToken ct)
    {
        var response = context.Response;
        var part = ChunkRange.Of(context.Request, entry.ChecksumHex, entry.Length);
        if (part.IsUnsatisfiable)
        {
            response.Headers.ContentRange = $"bytes */{entry.Length}";
            return new DetailResult(Status416RangeNotSatisfiable, "The requested range is outside the chunk");
        }

        Describe(response, entry);
        if (part.IsPart)
        {
            response.StatusCode = Status206PartialContent;
            response.Headers.ContentRange = $"bytes {part.Start}-{part.Start + part.Length - 1}/{entry.Length}";
        }

        response.ContentLength = part.Length;
        if (part.Length <= MaxCopied)
        {
            await response.Body.WriteAsync(buffer.Payload(entry.Length).Slice(part.Start, part.Length), ct);
            return Results.Empty;
        }

        await TransportMemory.SendAsync(response, () => buffer.PassOn(part.Start, part.Length), ct);
        return Results.Empty;
    }

    private static void Describe(HttpResponse response, Entry entry)
    {
        ChunkRoutes.Describe(response, entry);
        response.ContentType = "application/octet-stream";
        response.Headers.AcceptRanges = "bytes";
        response.Headers["X-Superblock-ID"] = $"{entry.Superblock.Number}";
    }

    /// <summary>Evaluates If-None-Match. Tags can have the standard's quotes, or none, as sent here.</summary>
    private static bool IsKnown(HttpRequest request, Entry entry) =>
        request.Headers.IfNoneMatch.ToString() is { Length: > 0 } tags
        && tags.Split(',', StringSplitOptions.TrimEntries)
            .Any(tag =>
                tag == "*" || tag.AsSpan(tag.StartsWith("W/", StringComparison.Ordinal) ? 2 : 0).Trim('"').SequenceEqual(entry.ChecksumHex)
            );

    private void Took(string id, TimeSpan took)
    {
        metrics.Read(took);
        if (took > _slow)
        {
            Log.Slow(logger, id, took.TotalMilliseconds);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "GET of {ChunkId} took {Milliseconds:0.0} ms to read and verify; the target is 10 ms")]
        public static partial void Slow(ILogger logger, string chunkId, double milliseconds);

        [LoggerMessage(LogLevel.Error, "{Reason} Store the chunk again to repair it")]
        public static partial void Corrupt(ILogger logger, string reason);

        [LoggerMessage(LogLevel.Error, "{ChunkId} cannot be read: {Reason}")]
        public static partial void Unreadable(ILogger logger, string chunkId, string reason);
    }
}
