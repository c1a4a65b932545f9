using System.Buffers.Text;
using System.Text.Json.Serialization.Metadata;
using Microsoft.Extensions.Hosting;
using RabbitMQ.Client;
using RabbitMQ.Client.Events;

namespace Lifecycle.Store.Messaging;

/// <param name="Name">Of the connection, in logs.</param>
/// <param name="Type">Messages of other types come from a newer version and are ignored. Null: all types are read.</param>
public sealed record EventSubscription<T>(string Name, string RoutingKey, string? Type, JsonTypeInfo<T> Json)
{
    public string Exchange { get; init; } = Topology.VideoEvents;
}

public interface IListener
{
    /// <summary>Whether messages arrive, and its handlers know that.</summary>
    bool IsListening { get; }
}

/// <summary>
/// Receives messages on its own queue, which the broker deletes with the connection. There are no acknowledgements, because lost messages
/// are found in the database. A message that a relay has published again is handled once.
/// </summary>
public abstract partial class Listener<T>(Broker broker, EventSubscription<T> subscription, TimeProvider time, ILogger logger)
    : BackgroundService,
        IListener
    where T : class
{
    /// <summary>Handlers tolerate a repetition that comes after this many ids were forgotten.</summary>
    private const int MaxRemembered = 10_000;

    /// <summary>Needs no lock, because the client delivers one message at a time.</summary>
    private readonly HashSet<string> _handled = new(StringComparer.Ordinal);

    public bool IsListening { get; private set; }

    protected sealed override Task ExecuteAsync(CancellationToken stoppingToken) =>
        broker.RunAsync(subscription.Name, ListenAsync, stoppingToken);

    /// <param name="ownerId">The account that owns what the message is about, if any.</param>
    protected abstract Task HandleAsync(T message, Guid? ownerId, CancellationToken ct);

    /// <summary>Also called after each reconnect.</summary>
    protected abstract Task OnConnectedAsync(CancellationToken ct);

    protected abstract void OnDisconnected();

    private async Task ListenAsync(IConnection connection, CancellationToken ct)
    {
        await using var channel = await connection.CreateChannelAsync(cancellationToken: ct);
        var queue = await channel.QueueDeclareAsync(cancellationToken: ct);
        await channel.QueueBindAsync(queue.QueueName, subscription.Exchange, subscription.RoutingKey, cancellationToken: ct);
        AsyncEventingBasicConsumer consumer = new(channel);
        consumer.ReceivedAsync += async (_, delivery) =>
        {
            if (IsNew(delivery.BasicProperties.MessageId) && Read(delivery) is { } message)
            {
                using var activity = ConsumerTrace.Start(delivery);
                await HandleAsync(message, OwnerOf(delivery), ct);
            }
        };
        await channel.BasicConsumeAsync(queue.QueueName, autoAck: true, consumer, ct);
        try
        {
            await OnConnectedAsync(ct);
            IsListening = true;
            await Task.Delay(Timeout.InfiniteTimeSpan, time, ct);
        }
        finally
        {
            IsListening = false;
            OnDisconnected();
        }
    }

    private bool IsNew(string? messageId)
    {
        if (_handled.Count >= MaxRemembered)
        {
            _handled.Clear();
        }

        // A stream that has the id of a deleted one repeats the ids of its events too.
        return messageId is null || subscription.Exchange == Topology.StreamEvents || _handled.Add(messageId);
    }

    private static Guid? OwnerOf(BasicDeliverEventArgs delivery) =>
        delivery.BasicProperties.Headers?.TryGetValue(Topology.OwnerHeader, out var header) == true
        && header is byte[] bytes
        && Utf8Parser.TryParse(bytes, out Guid owner, out _)
            ? owner
            : null;

    private T? Read(BasicDeliverEventArgs delivery)
    {
        if (subscription.Type is { } type && delivery.BasicProperties.Type != type)
        {
            return null;
        }

        try
        {
            return JsonSerializer.Deserialize(delivery.Body.Span, subscription.Json);
        }
        catch (JsonException exception)
        {
            Log.Unreadable(logger, exception, delivery.BasicProperties.Type, delivery.BasicProperties.MessageId);
            return null;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Error, "Ignored message {MessageId} of type {Type}: its body is not valid JSON for this type")]
        public static partial void Unreadable(ILogger logger, Exception exception, string? type, string? messageId);
    }
}
