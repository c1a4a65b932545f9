using Lifecycle.Contracts.Live;
using Lifecycle.Contracts.Messaging;
using Lifecycle.Store.Messaging;

namespace VideoPlatform.Management.Events;

/// <summary>What the events of a live stream have in common.</summary>
/// <param name="Status">Absent when the stream was requested.</param>
internal sealed record ChangedStream(string StreamId, string? Status);

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(StreamEvent<ChangedStream>))]
internal sealed partial class ChangedStreamJson : JsonSerializerContext;

internal sealed class StreamEventsListener(Broker broker, AccountEvents events, TimeProvider time, ILogger<StreamEventsListener> logger)
    : Listener<StreamEvent<ChangedStream>>(
        broker,
        new("stream-events", Topology.AllStreamEvents, Type: null, ChangedStreamJson.Default.StreamEventChangedStream)
        {
            Exchange = Topology.StreamEvents,
        },
        time,
        logger
    )
{
    protected override Task HandleAsync(StreamEvent<ChangedStream> message, Guid? ownerId, CancellationToken ct)
    {
        if (ownerId is { } owner)
        {
            var status = message.Detail.Status ?? StreamLifecycle.Table.InitialName(StreamTrigger.Requested);
            events.OnStreamChanged(message.Detail.StreamId, status, owner);
        }

        return Task.CompletedTask;
    }

    protected override Task OnConnectedAsync(CancellationToken ct) => events.OnConnectedAsync(ct);

    protected override void OnDisconnected() => events.OnDisconnected();
}
