using Lifecycle.Contracts.Videos;
using Lifecycle.Store.Messaging;
using VideoPlatform.Management.Videos;

namespace Upload.Api.Status;

/// <summary>A video's state at one moment.</summary>
/// <param name="Progress">Completed share of the processing, 0 to 1.</param>
/// <param name="Playable">The address of a playlist that plays before the video is READY. Present while there is one.</param>
public sealed record StatusBody(
    [property: JsonPropertyName("videoId")] Guid VideoId,
    string State,
    DateTimeOffset Timestamp,
    double Progress,
    string? Category,
    string? Reason,
    string? Playable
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
        routes.MapMethods("/video/{videoId}/status", [HttpMethods.Get, HttpMethods.Head], StatusAsync).WithMetadata(StatusAccess.Who);
        routes.MapGet("/video/{videoId}/status/stream", StreamAsync).WithMetadata(StatusAccess.Who);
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
            status.IsPlayable ? VideoAddresses.Early(id, context.Request, query) : null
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
