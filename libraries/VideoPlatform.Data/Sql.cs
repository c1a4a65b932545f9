using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using Npgsql;

namespace VideoPlatform.Data;

/// <summary>
/// Runs raw SQL with positional parameters ($1, $2, ...): in a connection's current transaction, or on a connection of its own.
/// </summary>
public static class Sql
{
    [SuppressMessage("Security", "CA2100", Justification = "Every caller passes a literal; values are parameters.")]
    public static NpgsqlCommand Command(this NpgsqlConnection connection, string sql, params ReadOnlySpan<object?> parameters)
    {
        var command = new NpgsqlCommand(sql, connection);
        foreach (var parameter in parameters)
        {
            command.Parameters.Add(new NpgsqlParameter { Value = parameter ?? DBNull.Value });
        }

        return command;
    }

    public static async Task<int> ExecuteAsync(this NpgsqlConnection connection, string sql, object?[] parameters, CancellationToken ct)
    {
        await using var command = connection.Command(sql, parameters);
        return await command.ExecuteNonQueryAsync(ct);
    }

    public static async Task<int> ExecuteAsync(this NpgsqlDataSource source, string sql, object?[] parameters, CancellationToken ct)
    {
        await using var connection = await source.OpenConnectionAsync(ct);
        return await connection.ExecuteAsync(sql, parameters, ct);
    }

    /// <returns>Default if there is no row or the value is null.</returns>
    public static async Task<T?> ScalarAsync<T>(this NpgsqlConnection connection, string sql, object?[] parameters, CancellationToken ct)
    {
        await using var command = connection.Command(sql, parameters);
        return await command.ExecuteScalarAsync(ct) is T value ? value : default;
    }

    /// <returns>Default if there is no row or the value is null.</returns>
    public static async Task<T?> ScalarAsync<T>(this NpgsqlDataSource source, string sql, object?[] parameters, CancellationToken ct)
    {
        await using var connection = await source.OpenConnectionAsync(ct);
        return await connection.ScalarAsync<T>(sql, parameters, ct);
    }

    /// <returns>Default if there is no row.</returns>
    public static async Task<T?> FirstAsync<T>(
        this NpgsqlConnection connection,
        string sql,
        object?[] parameters,
        Func<NpgsqlDataReader, T> map,
        CancellationToken ct
    )
    {
        await using var command = connection.Command(sql, parameters);
        await using var reader = await command.ExecuteReaderAsync(ct);
        return await reader.ReadAsync(ct) ? map(reader) : default;
    }

    /// <returns>Default if there is no row.</returns>
    public static async Task<T?> FirstAsync<T>(
        this NpgsqlDataSource source,
        string sql,
        object?[] parameters,
        Func<NpgsqlDataReader, T> map,
        CancellationToken ct
    )
    {
        await using var connection = await source.OpenConnectionAsync(ct);
        return await connection.FirstAsync(sql, parameters, map, ct);
    }

    public static async Task<List<T>> ListAsync<T>(
        this NpgsqlConnection connection,
        string sql,
        object?[] parameters,
        Func<NpgsqlDataReader, T> map,
        CancellationToken ct
    )
    {
        await using var command = connection.Command(sql, parameters);
        await using var reader = await command.ExecuteReaderAsync(ct);
        return await reader.ListAsync(map, ct);
    }

    public static async Task<List<T>> ListAsync<T>(
        this NpgsqlDataSource source,
        string sql,
        object?[] parameters,
        Func<NpgsqlDataReader, T> map,
        CancellationToken ct
    )
    {
        await using var connection = await source.OpenConnectionAsync(ct);
        return await connection.ListAsync(sql, parameters, map, ct);
    }

    /// <summary>Reads the rows of the current result.</summary>
    public static async Task<List<T>> ListAsync<T>(this NpgsqlDataReader reader, Func<NpgsqlDataReader, T> map, CancellationToken ct)
    {
        List<T> rows = [];
        while (await reader.ReadAsync(ct))
        {
            rows.Add(map(reader));
        }

        return rows;
    }

    /// <summary>
    /// Lets the transaction be idle for 5 minutes while it works outside the database. Only for locks that nothing waits for.
    /// </summary>
    public static Task AllowIdleAsync(this NpgsqlConnection connection, CancellationToken ct) =>
        connection.ExecuteAsync("set local idle_in_transaction_session_timeout = '5min'", [], ct);

    /// <summary>Reads an embedded <c>.sql</c> file.</summary>
    public static string ReadSql(this Assembly assembly, string name)
    {
        using StreamReader reader = new(assembly.GetManifestResourceStream(name)!);
        return reader.ReadToEnd();
    }

    public static T? GetNullable<T>(this NpgsqlDataReader reader, int column) =>
        reader.IsDBNull(column) ? default : reader.GetFieldValue<T>(column);
}
