using Storage.Metadata.Http;

namespace Storage.Metadata.Nodes;

internal sealed record NodesBody(IReadOnlyList<NodeEntry> Nodes);

internal sealed record HealthSummary(int Healthy, int Degraded, int Down);

internal sealed record RegisteredNode(string Status, string NodeId, string NodeUrl);

/// <param name="ChunksLeft">Chunks that the node still holds. At 0 it can be stopped.</param>
internal sealed record ServiceAnswer(string Status, string NodeId, long ChunksLeft, string Message);

internal sealed record HeartbeatAnswer(string Status, string Message);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower)]
[JsonSerializable(typeof(IReadOnlyList<NodeEntry>))]
[JsonSerializable(typeof(NodesBody))]
[JsonSerializable(typeof(HealthSummary))]
[JsonSerializable(typeof(RegisteredNode))]
[JsonSerializable(typeof(HeartbeatAnswer))]
[JsonSerializable(typeof(ServiceAnswer))]
[JsonSerializable(typeof(Dictionary<string, string>))]
internal sealed partial class NodeRouteJson : JsonSerializerContext;

internal static class NodeRoutes
{
    private const int MaxId = 128;
    private const int MaxUrl = 512;
    private const int MaxVersion = 64;

    public static void MapNodes(this IEndpointRouteBuilder routes)
    {
        routes.MapPost("/nodes/register", RegisterAsync).RequireRole(StoreRole.Node);
        routes.MapPost("/nodes/{nodeId}/heartbeat", HeartbeatAsync).RequireRole(StoreRole.Node);
        routes
            .MapMethods("/nodes/{nodeId}/decommission", [HttpMethods.Post, HttpMethods.Delete], DecommissionAsync)
            .RequireRole(StoreRole.Operator);
        routes.MapGet("/nodes/healthy", HealthyAsync);
        routes.MapGet("/nodes/all", AllAsync);
        routes.MapGet("/nodes/health-summary", SummaryAsync);
    }

    /// <summary>Accepts query parameters as documented, or a JSON body as existing nodes send it.</summary>
    private static async Task<IResult> RegisterAsync(
        HttpContext context,
        NodeRegistry registry,
        NodeDirectory directory,
        CancellationToken ct
    )
    {
        var query = context.Request.Query;
        var fields =
            query.ContainsKey("node_url") || query.ContainsKey("node_id")
                ? new(
                    JsonSerializer.SerializeToElement(
                        query.ToDictionary(pair => pair.Key, pair => pair.Value.ToString()),
                        NodeRouteJson.Default.DictionaryStringString
                    ),
                    "query"
                )
                : await Fields.OfBodyAsync(context);
        var given = fields.Text("node_url", 1, MaxUrl);
        var id = fields.Text("node_id", 1, MaxId);
        var version = fields.Text("version", 1, MaxVersion, "1.0.0");
        var acceptor = fields.Text("acceptor_id", 0, AcceptorName.IdLength, "");
        if (!fields.AreValid)
        {
            return fields.Refusal;
        }

        if (!NodeUrl.TryNormalize(given, out var url))
        {
            return new DetailResult(Status400BadRequest, "Invalid node_url: must start with http:// or https://");
        }

        if (!await registry.RegisterAsync(id, url, version, AcceptorName.IsId(acceptor) ? acceptor : null, ct))
        {
            return new DetailResult(
                Status409Conflict,
                $"Node id {id} is in use by a live node at another address. Register with another node_id, or wait until that node is down."
            );
        }

        directory.Forget();
        return PlainJson.Answer(new RegisteredNode("registered", id, given), NodeRouteJson.Default.RegisteredNode);
    }

    private static async Task<IResult> HeartbeatAsync(string nodeId, HttpContext context, NodeHeartbeats heartbeats, CancellationToken ct)
    {
        var fields = await Fields.OfBodyAsync(context);
        var (disk, chunks) = (fields.Double("disk_usage_percent", 0, 100), fields.Integer("chunk_count", 0, 1L << 53));
        var given = fields.Text("node_url", 1, MaxUrl, "");
        string? url = null;
        if (given != "" && !NodeUrl.TryNormalize(given, out url))
        {
            fields.Refuse("node_url", "must start with http:// or https://", "value_error");
        }

        if (!fields.AreValid)
        {
            return fields.Refusal;
        }

        return await heartbeats.RecordAsync(new(nodeId, url, disk, chunks), ct)
            ? PlainJson.Answer(new HeartbeatAnswer("ok", $"Heartbeat updated for node {nodeId}"), NodeRouteJson.Default.HeartbeatAnswer)
            : new DetailResult(Status404NotFound, "Node not found");
    }

    /// <summary>POST takes a node out of service, DELETE puts it back. Repeated calls report the progress.</summary>
    private static async Task<IResult> DecommissionAsync(
        string nodeId,
        HttpRequest request,
        NodeRegistry registry,
        NodeDirectory directory,
        CancellationToken ct
    )
    {
        var isLeaving = HttpMethods.IsPost(request.Method);
        if (await registry.SetLeavingAsync(nodeId, isLeaving, ct) is not { } left)
        {
            return new DetailResult(Status404NotFound, "Node not found");
        }

        directory.Forget();
        return PlainJson.Answer(
            new ServiceAnswer(
                isLeaving ? NodeState.Leaving : "in service",
                nodeId,
                left,
                !isLeaving ? $"Node {nodeId} accepts chunks again"
                    : left == 0 ? $"Node {nodeId} holds no chunks and can be stopped"
                    : $"Copies of {left} chunks are being moved to other nodes. Repeat this request, "
                        + $"and stop {nodeId} when chunks_left is 0."
            ),
            NodeRouteJson.Default.ServiceAnswer
        );
    }

    private static async Task<IResult> HealthyAsync(NodeRegistry registry, CancellationToken ct) =>
        PlainJson.Answer(
            [.. (await registry.EntriesAsync(ct)).Where(node => node.Status == NodeState.Healthy).OrderBy(node => node.DiskUsagePercent)],
            NodeRouteJson.Default.IReadOnlyListNodeEntry
        );

    private static async Task<IResult> AllAsync(NodeRegistry registry, CancellationToken ct) =>
        PlainJson.Answer(new NodesBody(await registry.EntriesAsync(ct)), NodeRouteJson.Default.NodesBody);

    private static async Task<IResult> SummaryAsync(NodeRegistry registry, CancellationToken ct)
    {
        var states = (await registry.EntriesAsync(ct)).CountBy(node => node.Status).ToDictionary();
        return PlainJson.Answer(
            new HealthSummary(
                states.GetValueOrDefault(NodeState.Healthy),
                states.GetValueOrDefault(NodeState.Degraded) + states.GetValueOrDefault(NodeState.Leaving),
                states.GetValueOrDefault(NodeState.Down)
            ),
            NodeRouteJson.Default.HealthSummary
        );
    }
}
