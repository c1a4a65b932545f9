using System.Collections.Concurrent;
using System.Data.Common;
using System.Reflection;

namespace Lifecycle.Store.Database;

/// <summary>Maps wide rows by the names of their columns, with the parsers that Dapper.AOT generates (ADR 79).</summary>
public static class NamedRows
{
    /// <summary>Reads the row as a record. Each public member needs one column with its name; case and underscores do not count.</summary>
    /// <param name="parserOf">Always <c>rows => rows.GetRowParser&lt;T&gt;()</c>. Dapper generates code where it finds that call.</param>
    /// <param name="setByCaller">The members that have no column.</param>
    public static T Map<T>(
        this NpgsqlDataReader row,
        Func<DbDataReader, Func<DbDataReader, T>> parserOf,
        params ReadOnlySpan<string> setByCaller
    )
    {
        HashCode shape = new();
        for (var column = 0; column < row.FieldCount; column++)
        {
            shape.Add((row.GetName(column), row.GetDataTypeOID(column)));
        }

        if (!Parsers<T>.ByShape.TryGetValue((parserOf, shape.ToHashCode()), out var parser))
        {
            RequireColumns(typeof(T), row, setByCaller.ToArray());
            Parsers<T>.ByShape[(parserOf, shape.ToHashCode())] = parser = parserOf(row);
        }

        return parser(row);
    }

    public static T? GetNullable<T>(this NpgsqlDataReader row, string column) => row.GetNullable<T>(row.GetOrdinal(column));

    /// <summary>Dapper would leave a member without a column at its default, and take the last of two.</summary>
    private static void RequireColumns(Type record, NpgsqlDataReader row, string[] setByCaller)
    {
        string[] columns = [.. Enumerable.Range(0, row.FieldCount).Select(column => row.GetName(column).Replace("_", ""))];
        var members = record.GetProperties(BindingFlags.Public | BindingFlags.Instance).Where(each => each.GetSetMethod() is not null);
        foreach (var name in members.Select(member => member.Name).Except(setByCaller))
        {
            if (columns.Count(column => column.Equals(name, StringComparison.OrdinalIgnoreCase)) is not 1 and var count)
            {
                throw new InvalidOperationException($"{record.Name}.{name} needs one column with its name, but the query has {count}.");
            }
        }
    }

    private static class Parsers<T>
    {
        public static ConcurrentDictionary<(Delegate Caller, int Shape), Func<DbDataReader, T>> ByShape { get; } = new();
    }
}

/// <summary>Reads a member of a type that Dapper does not know, from the column with its name and those that follow it.</summary>
public abstract class ColumnReader<T>(Func<NpgsqlDataReader, int, T> read) : DbValueHandler<T>
{
    protected ColumnReader(Func<string, T> parse)
        : this((row, column) => parse(row.GetString(column))) { }

    public override T Parse(DbDataReader reader, int ordinal, int token) => read((NpgsqlDataReader)reader, ordinal);

    // Parameters do not pass through Dapper.
    protected override T Parse(object? value) => throw new NotSupportedException();

    protected override void SetValueCore(DbParameter parameter, T value) => throw new NotSupportedException();
}
