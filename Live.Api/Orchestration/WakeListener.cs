using Lifecycle.Contracts.Messaging;
using Lifecycle.Store.Messaging;

namespace Live.Api.Orchestration;

/// <summary>Wakes workflows when a message arrives. A lost message only costs a poll.</summary>
internal sealed class WakeListener(Broker broker, Orchestrator orchestrator, TimeProvider time, ILogger<WakeListener> logger)
    : Listener<StreamWake>(
        broker,
        new("stream-wakes", Topology.StreamWakeRoutingKey, StreamWake.Type, StreamJson.Default.StreamWake),
        time,
        logger
    )
{
    protected override Task HandleAsync(StreamWake message, Guid? ownerId, CancellationToken ct) =>
        orchestrator.AdvanceAsync(message.StreamId, ct);

    protected override Task OnConnectedAsync(CancellationToken ct) => Task.CompletedTask;

    protected override void OnDisconnected() { }
}
