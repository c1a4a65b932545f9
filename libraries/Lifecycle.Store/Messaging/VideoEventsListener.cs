namespace Lifecycle.Store.Messaging;

/// <summary>Handles every state change of every video.</summary>
public interface IVideoEventsHandler
{
    /// <param name="ownerId">The video's owner, if it has one.</param>
    Task OnChangedAsync(VideoStateChanged change, Guid? ownerId, CancellationToken ct);

    /// <summary>Called after each connect. Changes since the last disconnect were missed and must be read from the database.</summary>
    Task OnConnectedAsync(CancellationToken ct);

    /// <summary>Called when the connection is lost. No changes arrive until <see cref="OnConnectedAsync"/>.</summary>
    void OnDisconnected();
}

/// <summary>Receives all video events, once for all handlers. Lost events are detected by their sequence numbers.</summary>
public sealed class VideoEventsListener(
    Broker broker,
    IEnumerable<IVideoEventsHandler> handlers,
    TimeProvider time,
    ILogger<VideoEventsListener> logger
)
    : Listener<CloudEvent<VideoStateChanged>>(
        broker,
        new("video-events", Topology.AllVideoEvents, VideoStateChanged.Type, EventJson.Default.CloudEventVideoStateChanged),
        time,
        logger
    )
{
    protected override async Task HandleAsync(CloudEvent<VideoStateChanged> message, Guid? ownerId, CancellationToken ct)
    {
        foreach (var handler in handlers)
        {
            await handler.OnChangedAsync(message.Data, ownerId, ct);
        }
    }

    protected override Task OnConnectedAsync(CancellationToken ct) =>
        Task.WhenAll(handlers.Select(handler => handler.OnConnectedAsync(ct)));

    protected override void OnDisconnected()
    {
        foreach (var handler in handlers)
        {
            handler.OnDisconnected();
        }
    }
}
