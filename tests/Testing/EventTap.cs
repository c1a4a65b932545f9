using System.Collections.Concurrent;
using System.Text.Json;
using RabbitMQ.Client;
using RabbitMQ.Client.Events;

namespace Testing;

public sealed record HeardEvent(string? MessageId, string RoutingKey, string? ContentType, JsonElement Body);

/// <summary>Listens to an exchange of the broker with a queue of its own.</summary>
public sealed class EventTap : IAsyncDisposable
{
    private readonly ConcurrentQueue<HeardEvent> _all = new();
    private readonly IConnection _connection;

    private EventTap(IConnection connection) => _connection = connection;

    /// <summary>With repetitions: the relay sends a batch again if the broker has not confirmed all of it.</summary>
    public IReadOnlyCollection<HeardEvent> Deliveries => _all;

    /// <summary>Each event once, as for a consumer that remembers message ids.</summary>
    public IReadOnlyCollection<HeardEvent> All => [.. _all.DistinctBy(heard => heard.MessageId, StringComparer.Ordinal)];

    /// <param name="broker">The broker's address.</param>
    /// <param name="pattern">The routing keys to receive.</param>
    public static async Task<EventTap> OpenAsync(string broker, string exchange, string pattern)
    {
        EventTap tap = new(await new ConnectionFactory { Uri = new(broker) }.CreateConnectionAsync(Ct));
        var channel = await tap._connection.CreateChannelAsync(cancellationToken: Ct);
        await channel.ExchangeDeclareAsync(exchange, "topic", durable: true, autoDelete: false, cancellationToken: Ct);
        var queue = await channel.QueueDeclareAsync(cancellationToken: Ct);
        await channel.QueueBindAsync(queue.QueueName, exchange, pattern, cancellationToken: Ct);
        AsyncEventingBasicConsumer consumer = new(channel);
        consumer.ReceivedAsync += (_, delivery) =>
        {
            var properties = delivery.BasicProperties;
            tap._all.Enqueue(new(properties.MessageId, delivery.RoutingKey, properties.ContentType, JsonElement.Parse(delivery.Body.Span)));
            return Task.CompletedTask;
        };
        await channel.BasicConsumeAsync(queue.QueueName, autoAck: true, consumer, Ct);
        return tap;
    }

    public ValueTask DisposeAsync() => _connection.DisposeAsync();
}
