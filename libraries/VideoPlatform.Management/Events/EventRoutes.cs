using Lifecycle.Store.Messaging;

namespace VideoPlatform.Management.Events;

/// <summary><c>GET /api/v1/events</c>: changes of the account's videos, jobs and live streams, as they happen.</summary>
public static class EventRoutes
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
        routes.MapGet("/api/v1/events", StreamAsync).RequireAuthorization();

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
