namespace Storage.Metadata.Database;

internal static class Transactions
{
    public static async Task<T> InTransactionAsync<T>(
        this NpgsqlDataSource database,
        Func<NpgsqlConnection, Task<T>> work,
        CancellationToken ct
    )
    {
        await using var connection = await database.OpenConnectionAsync(ct);
        await using var transaction = await connection.BeginTransactionAsync(ct);
        var result = await work(connection);
        await transaction.CommitAsync(ct);
        return result;
    }
}
