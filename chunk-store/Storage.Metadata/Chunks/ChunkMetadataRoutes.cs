using Storage.Metadata.Http;
using Storage.Metadata.Nodes;

namespace Storage.Metadata.Chunks;

internal static class ChunkMetadataRoutes
{
    private const int RetryAfterSeconds = 1;

    private static readonly string[] _reads = [HttpMethods.Get, HttpMethods.Head];

    public static void MapChunks(this IEndpointRouteBuilder routes)
    {
        routes.MapPost("/chunk/{chunkId}/commit", CommitAsync).RequireRole(StoreRole.Writer);
        routes.MapGet("/chunk/{chunkId}/fragments", FragmentsAsync);
        routes.MapGet("/consensus/{chunkId}", ConsensusAsync);
        routes.MapMethods("/chunk/{chunkId}", _reads, ReadAsync);
    }

    private static async Task<IResult> CommitAsync(string chunkId, HttpContext context, ChunkCommits commits, CancellationToken ct)
    {
        if (!ChunkNames.IsValid(chunkId))
        {
            return new DetailResult(Status400BadRequest, "Invalid chunk ID format");
        }

        var fields = await Fields.OfBodyAsync(context);
        if (CommitRequest.Read(chunkId, fields) is not { } request)
        {
            return fields.Refusal;
        }

        var result = await commits.CommitAsync(request, ct);
        return result.Outcome switch
        {
            CommitOutcome.Committed => Answer(true, result.Nodes, $"Chunk {chunkId} committed to {result.Nodes.Count} nodes"),
            CommitOutcome.NotHeld => Answer(
                false,
                [],
                $"Failed to reach consensus for chunk {chunkId}: fewer than {request.Quorum} of its {request.NodeUrls.Count} nodes "
                    + "hold it with this checksum"
            ),
            CommitOutcome.Lost => Answer(
                false,
                [],
                $"Consensus conflict: chunk {chunkId} is already committed with other content. Use a new chunk id.",
                Status409Conflict
            ),
            CommitOutcome.Undecided => new DetailResult(
                Status503ServiceUnavailable,
                $"Too few acceptors of chunk {chunkId} answered. Retry the commit.",
                RetryAfterSeconds
            ),
            _ => new DetailResult(Status404NotFound, "Video not found"),
        };
    }

    private static async Task<IResult> FragmentsAsync(
        string chunkId,
        PlacementStore placements,
        NodeDirectory directory,
        CancellationToken ct
    )
    {
        var placement = ChunkNames.IsValid(chunkId) ? await placements.FindAsync(chunkId, ct) : null;
        var nodes = await directory.CurrentAsync(ct);
        return PlainJson.Answer(
            new FragmentsBody(chunkId, [.. (placement?.Fragments ?? []).Select(Body)]),
            ChunkJson.Default.FragmentsBody
        );

        FragmentBody Body(PlacedFragment fragment)
        {
            var nodeId = placement!.Nodes[fragment.Index];
            return new(
                fragment.Id,
                chunkId,
                fragment.Index,
                nodes.ById(nodeId)?.Url ?? "",
                fragment.SizeBytes,
                Checksum.InJson(fragment.Checksum),
                nodes.StateOf(nodeId) == NodeState.Down ? "missing" : "active",
                placement.MovedAt
            );
        }
    }

    private static async Task<IResult> ConsensusAsync(string chunkId, ConsensusStates states, CancellationToken ct) =>
        ChunkNames.IsValid(chunkId) && await states.OfAsync(chunkId, ct) is { } state
            ? PlainJson.Answer(state, ChunkJson.Default.ConsensusBody)
            : new DetailResult(Status404NotFound, "Consensus state not found");

    /// <summary>Answers like a node. An erasure-coded chunk is rebuilt from its fragments.</summary>
    private static async Task<IResult> ReadAsync(
        string chunkId,
        HttpContext context,
        PlacementStore placements,
        ChunkReads reads,
        CancellationToken ct
    )
    {
        if (!ChunkNames.IsValid(chunkId) || await placements.FindAsync(chunkId, ct) is not { } placement)
        {
            return new DetailResult(Status404NotFound, "Chunk not found");
        }

        var response = context.Response;
        byte[]? bytes;
        try
        {
            bytes = HttpMethods.IsHead(context.Request.Method) ? null : await reads.ReadAsync(placement, lost: null, ct);
        }
        catch (ChunkUnavailableException)
        {
            return new DetailResult(
                Status503ServiceUnavailable,
                "Too few of the nodes that hold the chunk are available. Retry later.",
                RetryAfterSeconds
            );
        }

        response.Headers.ETag = placement.Checksum;
        response.Headers["X-Chunk-Size"] = $"{placement.SizeBytes}";
        response.ContentType = "application/octet-stream";
        response.ContentLength = placement.SizeBytes;
        if (bytes is not null)
        {
            await response.BodyWriter.WriteAsync(bytes, ct);
        }

        return Results.Empty;
    }

    private static IResult Answer(bool success, IReadOnlyList<string> nodes, string message, int status = Status200OK) =>
        PlainJson.Answer(
            new CommitAnswer(success, nodes, message, status == Status200OK ? null : message),
            ChunkJson.Default.CommitAnswer,
            statusCode: status
        );
}
