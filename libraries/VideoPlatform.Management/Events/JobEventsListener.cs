using Lifecycle.Contracts.Messaging;
using Lifecycle.Store.Messaging;

namespace VideoPlatform.Management.Events;

internal sealed class JobEventsListener(Broker broker, AccountEvents events, TimeProvider time, ILogger<JobEventsListener> logger)
    : Listener<CloudEvent<JobStateChanged>>(
        broker,
        new("job-events", Topology.JobChangedRoutingKey, JobStateChanged.Type, EventJson.Default.CloudEventJobStateChanged),
        time,
        logger
    )
{
    protected override Task HandleAsync(CloudEvent<JobStateChanged> message, Guid? ownerId, CancellationToken ct)
    {
        events.OnJobChanged(message.Data, ownerId);
        return Task.CompletedTask;
    }

    protected override Task OnConnectedAsync(CancellationToken ct) => events.OnConnectedAsync(ct);

    protected override void OnDisconnected() => events.OnDisconnected();
}
