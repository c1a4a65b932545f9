using Lifecycle.Contracts.Videos;
using Lifecycle.Store.Messaging;
using VideoPlatform.Management.Videos;

namespace Upload.Api.Status;

/// <summary>A video's state at one moment.</summary>
/// <param name="Progress">Completed share of the processing, 0 to 1.</param>
/// <param name="Playable">The address of a playlist that plays before the video is READY. Present while there is one.</param>
/// <param name="Seekable">The address of a playlist of the whole length, from the plan until the video is READY.</param>
public sealed record StatusBody(
    [property: JsonPropertyName("videoId")] Guid VideoId,
    string State,
    DateTimeOffset Timestamp,
    double Progress,
    string? Category,
    string? Reason,
    string? Playable,
    string? Seekable
);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(StatusBody))]
[JsonSerializable(typeof(StatusMessage))]
internal sealed partial class StatusJson : JsonSerializerContext;

/// <summary>Serves <c>GET /video/{id}/status</c>, and its changes over WebSocket or server-sent events at <c>/status/stream</c>.</summary>
public static class StatusRoutes
{
    private static readonly ParameterDoc _token = new(
        "token",
        "query",
        "For a private video, unless the request has its owner's credential: a playback token, or the upload token that made the video."
    );

    public static IServiceCollection AddStatusStreams(this IServiceCollection services)
    {
        services.AddValidatedOptions<StatusOptions>(StatusOptions.Section);
        services.AddSingleton<StatusStreamLimit>().AddSingleton<StatusAccess>();
        services.AddVideoEvents<StatusHub>();
        services.AddSingleton<SnapshotReader>().AddSingleton<StatusFeed>();
        return services.AddHostedService(provider => provider.GetRequiredService<StatusHub>());
    }

    public static void MapStatus(this IEndpointRouteBuilder routes)
    {
        routes = routes.Tagged(
            "Status",
            "A video's state and its changes in real time. Anyone who knows the video's id can read them, unless it is private."
        );
        routes
            .MapMethods("/video/{videoId}/status", [HttpMethods.Get, HttpMethods.Head], StatusAsync)
            .WithMetadata(StatusAccess.Who)
            .Describe("getStatus", "Get a video's state and progress")
            .Reads(_token)
            .Returns<StatusBody>(200, "The current state.")
            .WithExample($$"""{"videoId":"{{Example.Video}}","state":"PROCESSING","timestamp":"2025-01-17T10:00:00Z","progress":0.455}""");
        routes
            .MapGet("/video/{videoId}/status/stream", StreamAsync)
            .WithMetadata(StatusAccess.Who)
            .Describe("streamStatus", "Stream a video's state changes as server-sent events or over a WebSocket")
            .Note("Send `Accept: text/event-stream`, or upgrade to a WebSocket.")
            .Note("WebSocket messages contain the same data as the events.")
            .Reads(_token)
            .Returns<string>(200, "A snapshot, then every change, until READY, FAILED or DELETED.", mediaType: "text/event-stream")
            .WithExample(
                $$"""
                id: 3
                event: status
                data: {"videoId":"{{Example.Video}}","state":"PROCESSING","timestamp":"2025-01-17T10:00:00Z"}

                """
            )
            .Returns(101, "Switched to WebSocket.")
            .Returns(204, "No event follows the one in `Last-Event-ID`. An EventSource stops reconnecting.")
            .Fails(Problems.NotWebSocket);
    }

    internal static StatusMessage MessageOf(VideoStatus status) =>
        new(status.VideoId, VideoLifecycle.Table.NameOf(status.State), status.At);

    /// <summary>Returns a change as a server-sent event, whose id is the change's sequence number.</summary>
    private static string EventOf(VideoStatus change)
    {
        var data = JsonSerializer.Serialize(MessageOf(change), StatusJson.Default.StatusMessage.Plain());
        return $"id: {change.Sequence}\nevent: status\ndata: {data}\n\n";
    }

    private static async Task<IResult> StatusAsync(
        string videoId,
        string? token,
        HttpContext context,
        VideoStore videos,
        StatusAccess access,
        CancellationToken ct
    )
    {
        if (
            !Guid.TryParseExact(videoId, "D", out var id)
            || await videos.StatusAsync(id, ct) is not { } status
            || await access.FindAsync(status, token, context, ct) is not { } query
        )
        {
            return Problems.UnknownVideo.ToResult();
        }

        context.Response.Headers.CacheControl = "no-store";
        StatusBody body = new(
            id,
            VideoLifecycle.Table.NameOf(status.State),
            status.At,
            Math.Round(status.Progress, 4),
            status.FailureCategory,
            status.FailureReason,
            status.IsPlayable ? VideoAddresses.Early(id, context.Request, query) : null,
            status.IsSeekable ? VideoAddresses.Seekable(id, context.Request, query) : null
        );
        return PlainJson.Answer(body, StatusJson.Default.StatusBody);
    }

    private static async Task<IResult> StreamAsync(
        string videoId,
        string? token,
        HttpContext context,
        StatusFeed feeds,
        StatusAccess access,
        StatusStreamLimit gate,
        TimeProvider time,
        IHostApplicationLifetime lifetime,
        CancellationToken ct
    )
    {
        if (!Guid.TryParseExact(videoId, "D", out var id))
        {
            return Problems.UnknownVideo.ToResult();
        }

        using var place = gate.TryEnter(ClientKey.Of(context));
        if (place is null)
        {
            return Problems.Unavailable.ToResult("This server has reached its limit of open status streams. Try again later.");
        }

        // Opening the feed finds the video, so an unknown id is answered with 404 before any upgrade.
        using var feed = await feeds.OpenAsync(id, ct);
        if (feed is null || await access.FindAsync(feed.Snapshot, token, context, ct) is null)
        {
            return Problems.UnknownVideo.ToResult();
        }

        if (context.WebSockets.IsWebSocketRequest)
        {
            using var socket = await context.WebSockets.AcceptWebSocketAsync();
            await StatusSocket.RunAsync(socket, feed, lifetime.ApplicationStopping, ct);
            return Results.Empty;
        }

        var accepted = context.Request.GetTypedHeaders().Accept;
        if (!accepted.Any(type => type.MediaType.Equals("text/event-stream", StringComparison.OrdinalIgnoreCase)))
        {
            context.Response.Headers.Upgrade = "websocket";
            return Problems.NotWebSocket.ToResult();
        }

        // An EventSource reconnects whenever a stream ends, unless it gets a 204 (HTML, 9.2.3).
        if (long.TryParse(context.Request.Headers["Last-Event-ID"], out var seen) && feed.IsLast(seen))
        {
            return TypedResults.NoContent();
        }

        using EventStream stream = new(context.Response, time);
        await stream.RunAsync(feed.ReadAsync(ct).Select(EventOf), lifetime.ApplicationStopping, ct);
        return Results.Empty;
    }
}
