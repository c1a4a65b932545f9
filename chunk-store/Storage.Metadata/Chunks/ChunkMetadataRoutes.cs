using Storage.Metadata.Http;
using Storage.Metadata.Nodes;
using static Storage.Metadata.MetadataDocument;

namespace Storage.Metadata.Chunks;

internal static class ChunkMetadataRoutes
{
    private const int RetryAfterSeconds = 1;

    private static readonly string[] _reads = [HttpMethods.Get, HttpMethods.Head];

    public static void MapChunks(this IEndpointRouteBuilder routes)
    {
        routes
            .MapPost("/chunk/{chunkId}/commit", CommitAsync)
            .RequireRole(StoreRole.Writer)
            .Describe("commitChunk", "Commit a chunk that is stored on nodes")
            .Takes<CommitBody>(
                $$"""
                {"node_urls":["http://localhost:8081","http://localhost:8082","http://localhost:8083"],"checksum":"sha256:9f86d081...",
                 "size_bytes":2097152,"video_id":"{{VideoId}}","sequence_num":0}
                """
            )
            .Returns<CommitAnswer>(200, "A majority of `node_urls` has the chunk, and the consensus has chosen this location.")
            .WithExample(
                """{"success":true,"committed_nodes":["http://localhost:8081","http://localhost:8082"],"message":"Chunk committed"}"""
            )
            .Returns<DetailBody>(400, "The body is invalid: see `detail`, and `errors` for each field")
            .Returns<DetailBody>(409, "Other content is committed under this id");
        routes
            .MapGet("/chunk/{chunkId}/fragments", FragmentsAsync)
            .Describe("listFragments", "List the fragments of an erasure-coded chunk")
            .Returns<FragmentsBody>(200, "Empty if the chunk is replicated.")
            .WithExample(
                $$"""
                {"chunk_id":"{{VideoId}}-chunk-000","fragments":[{"fragment_id":"{{VideoId}}-chunk-000-frag-0",
                 "chunk_id":"{{VideoId}}-chunk-000","fragment_index":0,"node_url":"http://localhost:8081","size_bytes":699051,
                 "checksum":"sha256:2c26b46b...","status":"active","created_at":"2024-11-06T10:30:00Z"}]}
                """
            );
        routes
            .MapGet("/consensus/{chunkId}", ConsensusAsync)
            .Describe("getConsensus", "Get a chunk's consensus state")
            .Returns<ConsensusBody>(200, "The state of the chunk's acceptors.")
            .WithExample(
                $$"""
                {"chunk_id":"{{VideoId}}-chunk-000","promised_ballot":1,"accepted_ballot":1,
                 "accepted_value":"[\"http://localhost:8081\"]","phase":"committed"}
                """
            )
            .Returns<DetailBody>(404, "`Consensus state not found`");
        routes
            .MapMethods("/chunk/{chunkId}", _reads, ReadAsync)
            .Describe("readCodedChunk", "Read an erasure-coded chunk")
            .Returns(200, "The chunk, restored from any three of its five fragments.", new("application/octet-stream"))
            .Returns<DetailBody>(404, "There is no such chunk, or it is replicated: read it from its nodes");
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
