using Lifecycle.Store.Moderation;
using Live.Api.Orchestration;
using Microsoft.Extensions.Primitives;
using VideoPlatform.Accounts;

namespace Live.Api.Streams;

/// <summary>
/// The Stream orchestration API's POST and PUT on <c>/streams</c>, and two reads that it lacks: <c>/streams/{streamId}</c> and
/// <c>/streams?limit=</c>. A GET without a query gets the specified 405. Another account's stream is reported as unknown (404).
/// </summary>
internal static class StreamRoutes
{
    private const string Path = "/streams";

    private const string Allowed = "POST, PUT";

    private const string Endpoints = """[{"protocol":"rtmp","url":"rtmp://127.0.0.1:1935/live/launch-2026"}]""";

    private const string StreamExample = $$"""
        {"streamId":"launch-2026","title":"The launch","status":"READY","startTime":"2026-11-21T18:00:00+00:00",
         "acceptedAt":"2026-11-21T17:50:00+00:00","updatedAt":"2026-11-21T17:59:12+00:00","readyAt":"2026-11-21T17:59:12+00:00",
         "metadata":{"event":"launch"},
         "ingest":{"endpoints":{{Endpoints}},"pushUrl":"rtmp://127.0.0.1:1935/live/launch-2026?key=KEY"},
         "playbackUrl":"/stream/launch-2026/manifest","videoId":"01947210-5d20-7a8f-a1c4-6e9b30d2f584",
         "workflow":{"name":"StreamLifecycleOrchestrator","state":"WorkflowSucceeded","enteredAt":"2026-11-21T17:59:12+00:00","attempt":1
        """;

    public static IServiceCollection AddStreams(this IServiceCollection services) =>
        services.AddAccess().AddSingleton<StreamRequestReader>().AddSingleton<StreamBodies>().AddSingleton<AccountNames>();

    public static void MapStreams(this IEndpointRouteBuilder routes)
    {
        routes = routes.Tagged("Streams", "Live streams and their provisioning.");
        var who = RouteAccess.AccountUnless(nameof(AccessOptions.OpenStreams));
        routes
            .MapPost(Path, CreateAsync)
            .WithMetadata(who)
            .Describe("CreateStreamWorkflow", "Request a stream; repeating the same request gives the same answer")
            .Takes<CreateStreamWorkflow>(
                """
                {"streamId":"launch-2026","title":"The launch","startTime":"2026-11-21T18:00:00Z","ingestEndpoints":[{"protocol":"rtmp",
                 "url":"rtmp://127.0.0.1:1935/live/launch-2026"}],"metadata":{"event":"launch"}}
                """
            )
            .Returns<AcceptedBody>(202, "Accepted: the workflow has begun.")
            .WithExample(
                """
                {"streamId":"launch-2026","detailType":"StreamProvisionRequested",
                 "stateMachineArn":"arn:aws:states:us-east-1:000000000000:stateMachine:StreamLifecycleOrchestrator",
                 "acceptedAt":"2026-11-21T17:50:00+00:00"}
                """
            )
            .Fails(400, "The body is invalid; the issues say why.", "Validation failed.", "streamId is required.")
            .Fails(507, "The account cannot store a recording.", Problems.StorageQuotaExceeded.Title)
            .Fails(409, "The id belongs to another request.", "The stream exists already.", "streamId belongs to another request.");
        routes
            .MapPut(Path, UpdateAsync)
            .WithMetadata(who)
            .Describe("UpdateStreamStatus", "Report a stream's status; repeating the current status is allowed")
            .Takes<UpdateStreamStatus>("""{"streamId":"launch-2026","status":"READY","reason":"checked by hand"}""")
            .Returns<UpdatedBody>(200, "The stream has this status.")
            .WithExample(
                """
                {"streamId":"launch-2026","status":"READY","detailType":"StreamLifecycleProgressed",
                 "updatedAt":"2026-11-21T17:59:12+00:00","reason":"checked by hand"}
                """
            )
            .Fails(
                400,
                "The body is invalid, or the stream's current status does not allow the change.",
                "Status transitions were invalid or missing",
                "status must not change from COMPLETE to LIVE."
            )
            .Fails(404, "There is no such stream, or it belongs to another account.", "There is no such stream.", "streamId is unknown.");
        routes
            .MapGet(Path, ListAsync)
            .WithMetadata(who)
            .Describe("ListStreams", "List the caller's streams, newest first; a request without a query gets 405")
            .Query<int>("limit", "Maximum number of streams in the page: 1 to 100, by default 20.")
            .Query<string>("after", "The value of next from the previous page; omit it for the newest streams.")
            .Query<string>("owner", "For admins: only the streams of the account with this id or email address.")
            .Returns<StreamsBody>(200, "A page.", $$"""{"streams":[{{StreamExample}} } }],"next":"launch-2026"}""")
            .Fails(400, "A parameter is invalid.", "Validation failed.", "limit must be between 1 and 100.")
            .Returns<MessageErrorBody>(405, "The request has no query.", """{"message":"GET not allowed. Expected POST, PUT."}""");
        routes.Map(Path, NotAllowed); // all other methods: routes with a method take precedence
        routes
            .MapMethods($"{Path}/{{streamId}}", [HttpMethods.Get, HttpMethods.Head], GetAsync)
            .WithMetadata(who)
            .Describe("GetStream", "Get a stream with its workflow's steps")
            .Returns<StreamBody>(200, "The stream.")
            .WithExample(
                $$"""
                {{StreamExample}},"steps":[
                  {"state":"ValidateProvisionRequest","enteredAt":"2026-11-21T17:50:00+00:00","leftAt":"2026-11-21T17:50:00+00:00",
                   "seconds":0.004,"attempts":1,"outcome":"Success"}] } }
                """
            )
            .Fails(404, "There is no such stream, or it belongs to another account.", "There is no such stream.", "streamId is unknown.");
    }

    /// <summary>Describes an error in this API's format.</summary>
    public static OperationDoc Fails(this OperationDoc operation, int status, string description, string message, params string[] issues)
    {
        var list = string.Join(',', issues.Select(issue => $"\"{issue}\""));
        return operation.Returns<MessageErrorBody>(status, description, $$"""{"message":"{{message}}","issues":[{{list}}]}""");
    }

    private static MessageResult NotAllowed(HttpContext context)
    {
        context.Response.Headers.Allow = Allowed;
        return new(Status405MethodNotAllowed, $"{context.Request.Method} not allowed. Expected {Allowed}.", null);
    }

    private static async Task<IResult> CreateAsync(
        HttpRequest http,
        Caller? caller,
        AccessOptions access,
        StreamRequestReader reader,
        StreamStore streams,
        Orchestrator orchestrator,
        Credentials credentials,
        IOptions<OrchestrationOptions> options,
        CancellationToken ct
    )
    {
        if (access.RefusesStreams(http, caller))
        {
            return Problems.Unauthorized.ToResult();
        }

        var (body, unreadable) = await JsonBody.ReadAsync(http, ct);
        if (unreadable is not null)
        {
            return unreadable;
        }

        if (reader.Read(body, out var request) is { } refusal)
        {
            return refusal;
        }

        var (outcome, acceptedAt) = await streams.AcceptAsync(
            request,
            caller?.UserId,
            caller is null ? credentials.PseudonymOf(ClientKey.Of(http.HttpContext)) : null,
            ct
        );
        if (outcome == Acceptance.Taken)
        {
            return new MessageResult(Status409Conflict, "The stream exists already.", ["streamId belongs to another request."]);
        }

        if (outcome == Acceptance.NoStorage)
        {
            return Problems.StorageQuotaExceeded.ToResult();
        }

        if (outcome == Acceptance.TooMany)
        {
            return Problems.TooManyRequests.ToResult(
                "You have reached the maximum number of open streams, or have requested three times that number within an hour. "
                    + "End a stream with PUT /streams, or try again later."
            );
        }

        await orchestrator.AdvanceAsync(request.StreamId, ct);
        AcceptedBody accepted = new(
            request.StreamId,
            StreamProvisionRequested.DetailType,
            options.Value.StateMachineArn,
            StreamTransitions.Timestamp(acceptedAt)
        );
        return PlainJson.Answer(accepted, StreamBodyJson.Default.AcceptedBody, "application/json", Status202Accepted);
    }

    private static async Task<IResult> UpdateAsync(
        HttpRequest http,
        Caller? caller,
        AccessOptions access,
        StreamUpdates updates,
        Orchestrator orchestrator,
        CancellationToken ct
    )
    {
        if (access.RefusesStreams(http, caller))
        {
            return Problems.Unauthorized.ToResult();
        }

        var (body, unreadable) = await JsonBody.ReadAsync(http, ct);
        if (unreadable is not null)
        {
            return unreadable;
        }

        if (StreamUpdateReader.Read(body, out var request) is { } refusal)
        {
            return refusal;
        }

        var update = await updates.UpdateAsync(
            request.StreamId,
            request.Status,
            request.Reason,
            owner => access.MayUseStream(caller, owner),
            ct
        );
        switch (update.Outcome)
        {
            case TransitionOutcome.Missing:
                return Unknown();
            case TransitionOutcome.NotAllowed:
                var (from, to) = (StreamLifecycle.Table.NameOf(update.Status), StreamLifecycle.Table.NameOf(request.Status));
                return new MessageResult(
                    Status400BadRequest,
                    "Status transitions were invalid or missing",
                    [$"status must not change from {from} to {to}."]
                );
        }

        await orchestrator.AdvanceAsync(request.StreamId, ct);
        UpdatedBody updated = new(
            request.StreamId,
            StreamLifecycle.Table.NameOf(request.Status),
            StreamLifecycleProgressed.DetailType,
            StreamTransitions.Timestamp(update.At),
            request.Reason
        );
        return PlainJson.Answer(updated, StreamBodyJson.Default.UpdatedBody, "application/json");
    }

    private static async Task<IResult> GetAsync(
        string streamId,
        HttpContext http,
        Caller? caller,
        AccessOptions access,
        StreamStore streams,
        StreamBodies bodies,
        CancellationToken ct
    )
    {
        if (access.RefusesStreams(http.Request, caller))
        {
            return Problems.Unauthorized.ToResult();
        }

        if (
            !StreamIds.IsValid(streamId)
            || await streams.FindAsync(streamId, ct) is not { } stream
            || !access.MayUseStream(caller, stream.OwnerId)
        )
        {
            return Unknown();
        }

        http.Response.Headers.CacheControl = "no-store"; // it contains the stream key
        var body = bodies.Of(stream, await streams.StepsAsync(streamId, ct));
        return PlainJson.Answer(body, StreamBodyJson.Default.StreamBody, "application/json");
    }

    /// <summary>Lists the caller's streams: all for an admin, those without an owner for an anonymous caller.</summary>
    private static async Task<IResult> ListAsync(
        HttpContext http,
        Caller? caller,
        AccessOptions access,
        StreamStore streams,
        StreamBodies bodies,
        AccountNames names,
        CancellationToken ct
    )
    {
        if (http.Request.Query.Count == 0)
        {
            return NotAllowed(http);
        }

        if (access.RefusesStreams(http.Request, caller))
        {
            return Problems.Unauthorized.ToResult();
        }

        if (StreamPage.Read(Last(http.Request.Query["limit"]), Last(http.Request.Query["after"]), out var page) is { } refusal)
        {
            return refusal;
        }

        var seesAll = caller is { OnlyOwner: null };
        var owner = seesAll ? await names.ResolveAsync(Last(http.Request.Query["owner"]), ct) : caller?.UserId;

        // One more than the page shows, to find out whether there is a next page.
        var rows = await streams.ListAsync(new(seesAll && owner is null, owner), page.After, page.Size + 1, ct);
        var ownerOf = await names.ReadAsync(seesAll ? rows.Select(stream => stream.OwnerId) : [], ct);
        StreamBody[] shown = [.. rows.Take(page.Size).Select(stream => bodies.Of(stream, null) with { Owner = ownerOf(stream.OwnerId) })];
        StreamsBody body = new(shown, rows.Count > page.Size ? shown[^1].StreamId : null);
        http.Response.Headers.CacheControl = "no-store";
        return PlainJson.Answer(body, StreamBodyJson.Default.StreamsBody, "application/json");

        static string? Last(StringValues values) => values.Count == 0 ? null : values[^1];
    }

    private static MessageResult Unknown() => new(Status404NotFound, "There is no such stream.", ["streamId is unknown."]);
}
