using Microsoft.Extensions.DependencyInjection.Extensions;
using RabbitMQ.Client;
using RabbitMQ.Client.Events;

namespace Lifecycle.Store.Messaging;

public static class BrokerServices
{
    /// <summary>Adds the broker. Requires an IConnectionFactory.</summary>
    public static IServiceCollection AddBroker(this IServiceCollection services)
    {
        services.TryAddSingleton(TimeProvider.System);
        services.TryAddSingleton<Broker>();
        return services;
    }

    /// <summary>Passes every state change of every video to <typeparamref name="THandler"/>. All handlers share one connection.</summary>
    public static IServiceCollection AddVideoEvents<THandler>(this IServiceCollection services)
        where THandler : class, IVideoEventsHandler
    {
        services.AddBroker().TryAddSingleton<THandler>();
        services.AddSingleton<IVideoEventsHandler>(provider => provider.GetRequiredService<THandler>());
        return services.AddHostedService<VideoEventsListener>();
    }
}

/// <summary>
/// Runs sessions on connections to the broker. Each new connection declares the topology, so the first client that reconnects restores a
/// broker that lost its data.
/// </summary>
public sealed partial class Broker(IConnectionFactory factory, TimeProvider time, ILogger<Broker> logger)
{
    private static readonly TimeSpan _firstDelay = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan _maxDelay = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Runs <paramref name="session"/> on its own connection. Reconnects with backoff whenever either fails, until <paramref name="ct"/> is
    /// cancelled.
    /// </summary>
    /// <param name="name">Shown in the broker's list of connections.</param>
    /// <param name="session">Receives a token that is also cancelled when the connection closes.</param>
    public async Task RunAsync(string name, Func<IConnection, CancellationToken, Task> session, CancellationToken ct)
    {
        var delay = _firstDelay;
        while (!ct.IsCancellationRequested)
        {
            try
            {
                await using var connection = await factory.CreateConnectionAsync(name, ct);
                using var ended = CancellationTokenSource.CreateLinkedTokenSource(ct);
                AsyncEventHandler<ShutdownEventArgs> onShutdown = (_, _) => ended.CancelAsync();
                connection.ConnectionShutdownAsync += onShutdown;
                await InstallAsync(connection, ct);
                delay = _firstDelay;
                try
                {
                    await session(connection, ended.Token);
                }
                finally
                {
                    connection.ConnectionShutdownAsync -= onShutdown;
                }
            }
            catch (OperationCanceledException) when (ct.IsCancellationRequested)
            {
                return;
            }
            catch (Exception exception) when (exception is OperationCanceledException || Outages.IsOutage(exception))
            {
                Log.SessionLost(logger, name, exception.Message, delay.TotalSeconds);
            }
            catch (Exception exception) when (!ct.IsCancellationRequested)
            {
                Log.SessionFailed(logger, exception, name, delay.TotalSeconds);
            }

            try
            {
                await Task.Delay(delay, time, ct);
            }
            catch (OperationCanceledException)
            {
                return;
            }

            delay = delay * 2 < _maxDelay ? delay * 2 : _maxDelay;
        }
    }

    /// <summary>Declares the exchanges and queues of <see cref="Topology"/>.</summary>
    public static async Task InstallAsync(IConnection connection, CancellationToken ct)
    {
        await using var channel = await connection.CreateChannelAsync(cancellationToken: ct);
        foreach (var exchange in Topology.Exchanges)
        {
            await channel.ExchangeDeclareAsync(exchange.Name, exchange.Type, durable: true, autoDelete: false, cancellationToken: ct);
        }

        foreach (var queue in Topology.Queues)
        {
            Dictionary<string, object?> arguments = new() { ["x-queue-type"] = "quorum" };
            if (queue.DeadLetterExchange is { } deadLetters)
            {
                arguments["x-dead-letter-exchange"] = deadLetters;
                arguments["x-dead-letter-strategy"] = "at-least-once";
                arguments["x-overflow"] = "reject-publish"; // required by at-least-once dead-lettering
                arguments["x-delivery-limit"] = Limits.DeliveryLimit;
            }

            await channel.QueueDeclareAsync(
                queue.Name,
                durable: true,
                exclusive: false,
                autoDelete: false,
                arguments,
                cancellationToken: ct
            );
            await channel.QueueBindAsync(queue.Name, queue.Exchange, queue.RoutingKey, cancellationToken: ct);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Broker session {Name} ended ({Reason}); reconnecting in {DelaySeconds} s")]
        public static partial void SessionLost(ILogger logger, string name, string reason, double delaySeconds);

        [LoggerMessage(LogLevel.Error, "Broker session {Name} failed; reconnecting in {DelaySeconds} s")]
        public static partial void SessionFailed(ILogger logger, Exception exception, string name, double delaySeconds);
    }
}
