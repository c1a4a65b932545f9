using System.Text.RegularExpressions;
using Npgsql;

namespace VideoPlatform.Data;

/// <summary>
/// Locks the tables that migrations change, before the first of them runs. Later, a busy service would nearly always hold the next table
/// while it waits for an earlier one.
/// </summary>
public sealed partial class MigrationLocks
{
    /// <summary>The tables that earlier attempts did not get. The last one is locked first, which finds the services' own order.</summary>
    private readonly List<string> _busy = [];

    public async Task TakeAsync(NpgsqlConnection connection, IEnumerable<string> scripts, CancellationToken ct)
    {
        var existing = await connection.ListAsync(
            "select tablename::text from pg_tables where schemaname = current_schema()",
            [],
            row => row.GetString(0),
            ct
        );
        var tables = scripts
            .SelectMany(sql => Changes().Matches(sql))
            .GroupBy(change => change.Groups["table"].Value, change => change.Groups["alter"].Success)
            .IntersectBy(existing, table => table.Key)
            .OrderByDescending(table => _busy.IndexOf(table.Key))
            .ToList();
        foreach (var table in tables)
        {
            // An index, a trigger or a foreign key lets readers go on.
            var mode = table.Contains(true) ? "access exclusive" : "share row exclusive";
            try
            {
                await connection.ExecuteAsync($"lock table {table.Key} in {mode} mode", [], ct);
            }
            catch (PostgresException)
            {
                _busy.Remove(table.Key);
                _busy.Add(table.Key);
                throw;
            }
        }
    }

    [GeneratedRegex(
        @"\b(?:(?<alter>alter table)|references|on) (?<table>\w+)",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 1000
    )]
    private static partial Regex Changes();
}
