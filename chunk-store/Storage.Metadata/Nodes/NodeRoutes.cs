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
    private const string NodeExample = """
        {"node_url":"http://storage-node-1:8081","node_id":"storage-node-1","status":"healthy",
         "last_heartbeat":"2024-11-06T10:35:00Z","disk_usage_percent":45.2,"chunk_count":1250,"version":"1.0.0"}
        """;

    private const int MaxId = 128;
    private const int MaxUrl = 512;
    private const int MaxVersion = 64;

    public static void MapNodes(this IEndpointRouteBuilder routes)
    {
        routes
            .MapPost("/nodes/register", RegisterAsync)
            .RequireRole(StoreRole.Node)
            .Describe("registerNode", "Register a node")
            .Note("The fields can also be sent as a JSON body.")
            .Query<string>("node_url", "An http or https URL.", required: true)
            .Query<string>("node_id", required: true)
            .Query<string>("version")
            .Returns<RegisteredNode>(200, "The node is registered.")
            .WithExample("""{"status":"registered","node_id":"storage-node-1","node_url":"http://storage-node-1:8081"}""")
            .Returns<DetailBody>(400, "`Invalid node_url: ...`")
            .Returns<DetailBody>(409, "Another running node has this id");
        routes
            .MapPost("/nodes/{nodeId}/heartbeat", HeartbeatAsync)
            .RequireRole(StoreRole.Node)
            .Describe("sendHeartbeat", "Report that a node is alive")
            .Takes<HeartbeatBody>("""{"disk_usage_percent":45.2,"chunk_count":1250}""")
            .Returns<HeartbeatAnswer>(200, "The heartbeat was recorded.")
            .WithExample("""{"status":"ok","message":"Heartbeat updated for node storage-node-1"}""")
            .Returns<DetailBody>(404, "`Node not found`");
        routes
            .MapMethods("/nodes/{nodeId}/decommission", [HttpMethods.Post, HttpMethods.Delete], DecommissionAsync)
            .RequireRole(StoreRole.Operator);
        routes
            .MapGet("/nodes/healthy", HealthyAsync)
            .Describe("listHealthyNodes", "List the nodes that accept chunks")
            .Returns<NodeEntry[]>(200, "The nodes with the most free space come first.", $"[{NodeExample}]");
        routes
            .MapGet("/nodes/all", AllAsync)
            .Describe("listNodes", "List all nodes")
            .Returns<NodesBody>(200, "`status` is `healthy`, `degraded`, `leaving` or `down`.", $$"""{"nodes":[{{NodeExample}}]}""");
        routes
            .MapGet("/nodes/health-summary", SummaryAsync)
            .Describe("summarizeNodes", "Count the nodes by health")
            .Returns<HealthSummary>(200, "Nodes that are being decommissioned count as degraded.")
            .WithExample("""{"healthy":3,"degraded":0,"down":0}""");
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
