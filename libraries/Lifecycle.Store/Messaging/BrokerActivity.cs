using Microsoft.Extensions.Hosting;
using RabbitMQ.Client;
using RabbitMQ.Client.Events;

namespace Lifecycle.Store.Messaging;

/// <summary>
/// Learns from the broker whether anything happens on the platform, so that this process polls less often while nothing does. It gets at
/// most one message in half a minute: it acknowledges each only then, and its queue keeps only the newest.
/// </summary>
public sealed class BrokerActivity(Broker broker, PollPace pace, WebhookSignal webhooks, TimeProvider time) : BackgroundService
{
    /// <summary>How long the platform counts as busy after a message.</summary>
    private static readonly TimeSpan _busyFor = TimeSpan.FromSeconds(30);

    protected override Task ExecuteAsync(CancellationToken stoppingToken) => broker.RunAsync("activity", ListenAsync, stoppingToken);

    private async Task ListenAsync(IConnection connection, CancellationToken ct)
    {
        try
        {
            await using var channel = await connection.CreateChannelAsync(cancellationToken: ct);
            Dictionary<string, object?> arguments = new() { ["x-max-length"] = 1 };
            var queue = await channel.QueueDeclareAsync(arguments: arguments, cancellationToken: ct);
            await channel.QueueBindAsync(queue.QueueName, Topology.VideoEvents, "#", cancellationToken: ct);
            await channel.QueueBindAsync(queue.QueueName, Topology.StreamEvents, "#", cancellationToken: ct);
            await channel.QueueBindAsync(queue.QueueName, Topology.Work, Topology.PermitRoutingKey, cancellationToken: ct);
            await channel.BasicQosAsync(0, prefetchCount: 1, global: false, ct);
            AsyncEventingBasicConsumer consumer = new(channel);
            consumer.ReceivedAsync += async (_, delivery) =>
            {
                pace.SetBusy();
                webhooks.Set(); // another process may have created deliveries
                await RestAsync(ct);
                await channel.BasicAckAsync(delivery.DeliveryTag, multiple: false, ct);
            };
            await RestAsync(ct);
            await channel.BasicConsumeAsync(queue.QueueName, autoAck: false, consumer, ct);
            await Task.Delay(Timeout.InfiniteTimeSpan, time, ct);
        }
        finally
        {
            pace.SetBusy(); // without the broker, polls are all there is
        }
    }

    private async Task RestAsync(CancellationToken ct)
    {
        await Task.Delay(_busyFor, time, ct);
        pace.SetQuiet();
    }
}
