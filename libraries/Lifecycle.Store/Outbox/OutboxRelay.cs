using System.Diagnostics;
using Lifecycle.Store.Messaging;
using Lifecycle.Store.Objects;
using Microsoft.Extensions.Hosting;
using RabbitMQ.Client;

namespace Lifecycle.Store.Outbox;

public static class OutboxServices
{
    /// <summary>
    /// For every process that writes: waits for schema and bucket, then relays its outbox rows, and polls less often while nothing happens.
    /// Read-only processes start without it, even if a store is unavailable.
    /// </summary>
    public static IServiceCollection AddOutboxRelay(this IServiceCollection services) =>
        services
            .AddLifecycleDatabase()
            .AddBroker()
            .AddObjectStore()
            .AddSingleton<PollPace>()
            .AddSchemaWait(typeof(LifecycleDatabase).Assembly)
            .AddHostedService<StoreInitializer>()
            .AddHostedService<OutboxRelay>()
            .AddHostedService<BrokerActivity>();
}

/// <summary>
/// Publishes outbox rows and deletes them once the broker has confirmed them. It reads every row that it finds, because a high-water mark
/// would skip late commits. After a crash before the deletion a row is published again; consumers recognize it by its id and sequence. Any
/// number of relays can run.
/// </summary>
public sealed partial class OutboxRelay(
    LifecycleDatabase database,
    OutboxSignal signal,
    PollPace pace,
    Broker broker,
    FaultPoints faults,
    TimeProvider time,
    ILogger<OutboxRelay> logger
) : BackgroundService
{
    private static readonly ActivitySource _activities = new("VideoPlatform.Outbox");

    /// <summary>Interval for finding rows without a signal, such as those of a process that crashed.</summary>
    private static readonly TimeSpan _poll = TimeSpan.FromSeconds(1);

    /// <summary>If the broker does not confirm in time, the rows stay. Shorter than the timeout of idle transactions.</summary>
    private static readonly TimeSpan _confirmTimeout = TimeSpan.FromSeconds(8);

    protected override Task ExecuteAsync(CancellationToken stoppingToken) => broker.RunAsync("outbox-relay", RelayAsync, stoppingToken);

    private async Task RelayAsync(IConnection connection, CancellationToken ct)
    {
        await using var channel = await connection.CreateChannelAsync(
            new CreateChannelOptions(publisherConfirmationsEnabled: true, publisherConfirmationTrackingEnabled: true),
            ct
        );
        while (true)
        {
            try
            {
                if (await PassAsync(channel, ct) < Limits.OutboxBatch)
                {
                    await WaitForRowsAsync(ct);
                }
            }
            catch (NpgsqlException exception)
            {
                Log.DatabaseAway(logger, exception.Message);
                await Task.Delay(_poll, time, ct);
            }
        }
    }

    /// <summary>Polls with one statement. A pass needs three, because of its transaction.</summary>
    private async Task WaitForRowsAsync(CancellationToken ct)
    {
        while (
            !await signal.WaitAsync(pace.UntilNext(_poll), ct)
            && !await database.Source.ScalarAsync<bool>("select min(id) is not null from outbox", [], ct)
        ) { }
    }

    private async Task<int> PassAsync(IChannel channel, CancellationToken ct)
    {
        await using var connection = await database.Source.OpenConnectionAsync(ct);
        await using var transaction = await connection.BeginTransactionAsync(ct);
        var rows = await connection.ListAsync(
            """
            select id, message_id, exchange, routing_key, type, body, trace_parent, owner_id from outbox
            order by id for update skip locked limit $1
            """,
            [Limits.OutboxBatch],
            row => row.Map(rows => rows.GetRowParser<Row>()),
            ct
        );
        if (rows.Count == 0)
        {
            return 0;
        }

        using var deadline = ct.Within(_confirmTimeout);
        await Task.WhenAll(rows.Select(row => PublishAsync(channel, row, deadline.Token)));
        await faults.PassAsync(FaultPoint.OutboxAfterPublish, ct);
        await connection.ExecuteAsync("delete from outbox where id = any($1)", [rows.Select(row => row.Id).ToArray()], ct);
        await transaction.CommitAsync(ct);
        return rows.Count;
    }

    private static async Task PublishAsync(IChannel channel, Row row, CancellationToken ct)
    {
        using var activity = StartActivity(row);
        BasicProperties properties = new()
        {
            MessageId = row.MessageId.ToString(),
            Type = row.Type,
            ContentType = row.Exchange == Topology.StreamEvents ? "application/json" : "application/cloudevents+json",
            DeliveryMode = DeliveryModes.Persistent,
            Headers = HeadersOf(row, activity),
        };
        // Only permits need a queue. It is normal that an event has no listeners.
        var mandatory = row.Exchange == Topology.Work;
        await channel.BasicPublishAsync(row.Exchange, row.RoutingKey, mandatory, properties, row.Body, ct);
    }

    private static Dictionary<string, object?> HeadersOf(Row row, Activity? activity)
    {
        Dictionary<string, object?> headers = [];
        if (row.TraceParent is { } trace)
        {
            headers["traceparent"] = activity?.Id ?? trace;
        }

        if (row.OwnerId is { } owner)
        {
            headers[Topology.OwnerHeader] = owner.ToString();
        }

        return headers;
    }

    private static Activity? StartActivity(Row row) =>
        ActivityContext.TryParse(row.TraceParent, null, out var parent)
            ? _activities.StartActivity($"{row.Exchange} relay", ActivityKind.Internal, parent)
            : null;

    internal sealed record Row(
        long Id,
        Guid MessageId,
        string Exchange,
        string RoutingKey,
        string Type,
        byte[] Body,
        string? TraceParent,
        Guid? OwnerId
    );

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "The outbox relay cannot reach the database and will retry: {Reason}")]
        public static partial void DatabaseAway(ILogger logger, string reason);
    }
}
