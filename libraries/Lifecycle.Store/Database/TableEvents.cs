namespace Lifecycle.Store.Database;

/// <summary>What a feature can act on with a file such as <c>on_transfer.sql</c>: docs/developing/data-model.md.</summary>
public enum TableEvent
{
    Eviction,
    Closure,
    Erasure,
    Transfer,
    Restore,
    Export,
    Forgetting,
}

public static class TableEvents
{
    private static readonly ILookup<TableEvent, string> _statements = typeof(TableEvent)
        .Assembly.GetManifestResourceNames()
        .Where(name => name.StartsWith("on_", StringComparison.Ordinal))
        .Order(StringComparer.Ordinal)
        .ToLookup(name => Enum.Parse<TableEvent>(name.Split('_', '/')[1], ignoreCase: true), typeof(TableEvent).Assembly.ReadSql);

    /// <summary>In the order of their paths.</summary>
    public static IEnumerable<string> StatementsOf(TableEvent what) => _statements[what];

    /// <summary>Runs all features' statements in the order of their paths. The caller has locked the account or the videos.</summary>
    public static async Task RaiseAsync(this NpgsqlConnection connection, TableEvent what, object?[] parameters, CancellationToken ct)
    {
        foreach (var statement in _statements[what])
        {
            await connection.ExecuteAsync(statement, parameters, ct);
        }
    }
}
