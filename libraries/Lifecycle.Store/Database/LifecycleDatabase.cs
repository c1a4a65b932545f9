namespace Lifecycle.Store.Database;

/// <summary>Wakes this process's relay after outbox rows were committed.</summary>
public sealed class OutboxSignal : Signal;

/// <summary>Wakes this process's dispatcher when there are deliveries to send, or capacity to send more.</summary>
public sealed class WebhookSignal : Signal;

/// <summary>Begins lifecycle transactions. There is one instance per process.</summary>
public sealed class LifecycleDatabase(NpgsqlDataSource source, OutboxSignal outbox, WebhookSignal webhooks, CurrentActor? actor = null)
{
    public NpgsqlDataSource Source => source;

    public async Task<LifecycleTransaction> BeginAsync(CancellationToken ct)
    {
        var connection = await source.OpenConnectionAsync(ct);
        try
        {
            return new(connection, await connection.BeginTransactionAsync(ct), outbox, webhooks) { Actor = actor?.Invoke() };
        }
        catch
        {
            await connection.DisposeAsync();
            throw;
        }
    }
}
