using Lifecycle.Store.Messaging;

namespace VideoPlatform.Management.Events;

/// <summary><c>GET /api/v1/events</c>: changes of the account's videos, jobs and live streams, as they happen.</summary>
internal static class EventRoutes
{
    /// <summary>
    /// A stream ends after this time, and the client connects again. So a credential that was revoked in the meantime is refused.
    /// </summary>
    private static readonly TimeSpan _life = TimeSpan.FromMinutes(15);

    public static IServiceCollection AddAccountEvents(this IServiceCollection services)
    {
        services.AddValidatedOptions<EventOptions>(EventOptions.Section);
        return services.AddVideoEvents<AccountEvents>().AddHostedService<JobEventsListener>().AddHostedService<StreamEventsListener>();
    }

    public static void MapAccountEvents(this IEndpointRouteBuilder routes) =>
        routes
            .Tagged("Events", "Changes of what an account owns, as they happen.")
            .MapGet("/api/v1/events", StreamAsync)
            .RequireAuthorization()
            .Describe("streamEvents", "Stream the changes of the account's videos, jobs and live streams as server-sent events")
            .Note("`resync` is the first event, and comes whenever others may have been lost: read your lists again.")
            .Note("`job` reports changes of state. Read the progress of a running job from `/api/v1/jobs`.")
            .Returns<string>(
                200,
                "Events, until the client disconnects or the server ends the stream. An EventSource connects again by itself.",
                mediaType: "text/event-stream"
            )
            .WithExample(
                $$"""
                event: resync
                data: {}

                event: video
                data: {"id":"{{Example.Video}}","status":"ready"}

                event: job
                data: {"id":"{{Example.Job}}","status":"completed","progress":100}

                event: stream
                data: {"id":"launch-2025","status":"LIVE"}

                """
            );

    private static async Task<IResult> StreamAsync(
        HttpContext context,
        Caller caller,
        AccountEvents events,
        TimeProvider time,
        IHostApplicationLifetime lifetime,
        CancellationToken ct
    )
    {
        using var subscription = events.Open(caller.UserId);
        if (subscription is null)
        {
            return Problems.Unavailable.ToResult(
                "The account or this server has reached its limit of open event streams. Close one, or try again later."
            );
        }

        using CancellationTokenSource life = new(_life, time);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(life.Token, lifetime.ApplicationStopping);
        using EventStream stream = new(context.Response, time);
        await stream.RunAsync(subscription.ReadAsync(ct), end.Token, ct);
        return Results.Empty;
    }
}
