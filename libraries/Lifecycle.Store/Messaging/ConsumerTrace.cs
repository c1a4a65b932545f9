using System.Diagnostics;
using System.Text;
using RabbitMQ.Client.Events;

namespace Lifecycle.Store.Messaging;

/// <summary>
/// Starts the span for handling a message as a child of the span that published it, so that an upload is one trace up to READY. The client
/// library's own consumer spans start new traces and only link to the publisher.
/// </summary>
public static class ConsumerTrace
{
    private static readonly ActivitySource _activities = new("VideoPlatform.Messaging");

    /// <returns>Null if there is no listener or the message carries no trace.</returns>
    public static Activity? Start(BasicDeliverEventArgs delivery) =>
        delivery.BasicProperties.Headers?.TryGetValue("traceparent", out var header) == true
        && header is byte[] bytes
        && ActivityContext.TryParse(Encoding.ASCII.GetString(bytes), null, isRemote: true, out var publisher)
            ? _activities.StartActivity($"process {delivery.RoutingKey}", ActivityKind.Consumer, publisher)
            : null;
}
