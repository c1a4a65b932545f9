using Live.Api.Streams;

namespace Live.Api.Restreaming;

/// <summary>The restream targets of streams and channels. Those of another account are reported as unknown (404).</summary>
internal static class RestreamRoutes
{
    private const string Json = "application/json";

    private const string Example = """
        {"id":"01947210-5d20-7a8f-a1c4-6e9b30d2f584","name":"Partner","url":"rtmps://live.example.com/app","enabled":true,"status":"idle"}
        """;

    private const string UnknownTarget = "There is no such restream target.";

    private static readonly string _full = $"At most {RestreamStore.MaxTargets} are allowed. Delete one first.";

    public static IServiceCollection AddRestreams(this IServiceCollection services) =>
        services
            .AddWebhookTargets()
            .AddSingleton<RestreamStore>()
            .AddSingleton<RestreamKeys>()
            .AddPeriodicService<RestreamKeys>("renewal of restream keys", TimeSpan.FromMinutes(1), (keys, ct) => keys.RenewAllAsync(ct));

    public static void MapRestreams(this IEndpointRouteBuilder routes)
    {
        routes
            .MapPost("/ingest/restreams", RestreamCallback.SyncAsync)
            .WithMetadata(new RouteAccess("the ingest"))
            .ExcludeFromDescription();
        var own = routes
            .Tagged("Restreams", "Other servers that get a stream's or a channel's broadcasts.")
            .RequireAuthorization()
            .AddEndpointFilter(OwnerFilter.RequireAsync);
        Map(own, "/streams/{streamId}/restreams", "Stream");
        Map(own, "/api/v1/channels/{channelId}/restreams", "Channel");
    }

    private static void Map(RouteGroupBuilder routes, string path, string kind)
    {
        var source = kind.ToLowerInvariant();
        OperationDoc[] operations =
        [
            routes
                .MapGet(path, ListAsync)
                .Describe($"List{kind}Restreams", $"List a {source}'s restream targets with their statuses")
                .Returns<RestreamsBody>(200, "All of them, oldest first.", $$"""{"restreams":[{{Example}}]}"""),
            routes
                .MapPost(path, CreateAsync)
                .Describe($"Create{kind}Restream", $"Add a restream target to a {source}")
                .Note("There can be five. The URL cannot be changed, so a stored key cannot be sent elsewhere. The key is never returned.")
                .Note("The default port is 1935 for `rtmp` and 443 for `rtmps`.")
                .Takes<CreateRestream>("""{"name":"Partner","url":"rtmps://live.example.com/app","key":"KEY"}""")
                .Returns<RestreamTarget>(201, "The target.", Example)
                .Fails(400, "The body is invalid; the issues say why.", "Validation failed.", "key is required.")
                .Fails(409, "There are too many targets.", "There are too many restream targets.", _full),
            routes
                .MapPatch($"{path}/{{targetId}}", UpdateAsync)
                .Describe($"Update{kind}Restream", $"Change a {source}'s restream target")
                .Takes<UpdateRestream>("""{"enabled":true}""")
                .Returns<RestreamTarget>(200, "The target.", Example)
                .Fails(400, "The body is invalid; the issues say why.", "Validation failed.", "url is not expected."),
            routes
                .MapDelete($"{path}/{{targetId}}", DeleteAsync)
                .Describe($"Delete{kind}Restream", $"Remove a {source}'s restream target")
                .Returns(204, "It is removed, and disconnected within seconds."),
        ];
        Array.ForEach(operations, each =>
            each.Fails(404, "It does not exist, or belongs to another account.", $"There is no such {source}.")
        );
    }

    private static RestreamSource SourceOf(HttpRequest request) => new(OwnerFilter.IdOf(request));

    private static async Task<IResult> ListAsync(HttpRequest http, RestreamStore store, CancellationToken ct) =>
        PlainJson.Answer(new RestreamsBody(await store.ListAsync(SourceOf(http), ct)), RestreamBodyJson.Default.RestreamsBody, Json);

    private static async Task<IResult> CreateAsync(
        HttpRequest http,
        RestreamStore store,
        RestreamKeys keys,
        WebhookTargets targets,
        CancellationToken ct
    )
    {
        var (body, unreadable) = await JsonBody.ReadAsync(http, ct);
        if (unreadable is not null)
        {
            return unreadable;
        }

        if (RestreamReader.Read(body, targets, out var request) is { } refusal)
        {
            return refusal;
        }

        var (id, name) = (Guid.CreateVersion7(), request.Name ?? new Uri(request.Url).Host);
        StoredRestream stored = new(id, request.Url, keys.Encrypt(id, request.Key));
        return await store.AddAsync(SourceOf(http), stored, name, request.Enabled ?? true, ct) is { } target
            ? PlainJson.Answer(target, RestreamBodyJson.Default.RestreamTarget, Json, Status201Created)
            : new MessageResult(Status409Conflict, "There are too many restream targets.", [_full]);
    }

    private static async Task<IResult> UpdateAsync(
        Guid targetId,
        HttpRequest http,
        RestreamStore store,
        RestreamKeys keys,
        CancellationToken ct
    )
    {
        var (body, unreadable) = await JsonBody.ReadAsync(http, ct);
        if (unreadable is not null)
        {
            return unreadable;
        }

        if (RestreamReader.Read(body, out var request) is { } refusal)
        {
            return refusal;
        }

        var key = request.Key is null ? null : keys.Encrypt(targetId, request.Key);
        return await store.UpdateAsync(SourceOf(http), targetId, request.Name, key, request.Enabled, ct) is { } target
            ? PlainJson.Answer(target, RestreamBodyJson.Default.RestreamTarget, Json)
            : new MessageResult(Status404NotFound, UnknownTarget, []);
    }

    private static async Task<IResult> DeleteAsync(Guid targetId, HttpRequest http, RestreamStore store, CancellationToken ct) =>
        await store.DeleteAsync(SourceOf(http), targetId, ct) is null
            ? new MessageResult(Status404NotFound, UnknownTarget, [])
            : TypedResults.NoContent();
}
