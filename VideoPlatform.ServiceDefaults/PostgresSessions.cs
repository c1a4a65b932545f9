using System.Diagnostics.CodeAnalysis;
using System.Runtime.ExceptionServices;
using Microsoft.Extensions.Hosting;
using Npgsql;

namespace VideoPlatform.ServiceDefaults;

/// <summary>Sets up connections so that they work behind a pooler and through a failover.</summary>
public static class PostgresSessions
{
    /// <summary>Of several hosts, chooses the one that accepts writes. Npgsql's default is the first that responds.</summary>
    public static NpgsqlConnectionStringBuilder ToPrimary(this NpgsqlConnectionStringBuilder connection)
    {
        if (connection.Host?.Contains(',') == true)
        {
            connection.TargetSessionAttributes ??= "read-write";
        }

        return connection;
    }

    /// <summary>Runs statements on each new connection, and keeps their effect. PgBouncer refuses settings as startup options.</summary>
    [SuppressMessage("Security", "CA2100", Justification = "Every caller passes constants.")]
    public static NpgsqlDataSourceBuilder BeginSessionsWith(this NpgsqlDataSourceBuilder source, string sql)
    {
        source.ConnectionStringBuilder.NoResetOnClose = true;
        return source.UsePhysicalConnectionInitializer(
            connection =>
            {
                using NpgsqlCommand command = new(sql, connection);
                command.ExecuteNonQuery();
            },
            async connection =>
            {
                await using NpgsqlCommand command = new(sql, connection);
                await command.ExecuteNonQueryAsync(CancellationToken.None);
            }
        );
    }
}

/// <summary>
/// Closes the pooled connections when the server refuses a write as a standby does. They are intact, so the pool would keep them after the
/// server's name has moved to the new primary. Npgsql has no callback for failed statements, and any caller can catch the exception.
/// </summary>
internal sealed class DemotionWatch : IHostedService, IDisposable
{
    private readonly NpgsqlDataSource _source;

    public DemotionWatch(NpgsqlDataSource source)
    {
        _source = source;
        AppDomain.CurrentDomain.FirstChanceException += OnException;
    }

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public void Dispose() => AppDomain.CurrentDomain.FirstChanceException -= OnException;

    private void OnException(object? sender, FirstChanceExceptionEventArgs thrown)
    {
        if (
            thrown.Exception is PostgresException
            {
                SqlState: PostgresErrorCodes.ReadOnlySqlTransaction or PostgresErrorCodes.FeatureNotSupported
            }
        )
        {
            _source.Clear();
        }
    }
}
