using System.Net.Sockets;
using Amazon.Runtime;
using Npgsql;
using RabbitMQ.Client.Exceptions;

namespace VideoPlatform.Data;

/// <summary>Distinguishes outages of stores, which are waited for, from errors, which are reported.</summary>
public static class Outages
{
    /// <summary>Also outages: the migrations have not yet created the service's role, the database or its tables.</summary>
    private static readonly string[] _notYetThere = ["28P01", "3D000", "42P01"];

    /// <summary>Postgres ended a transaction of a stalled process.</summary>
    private const string IdleInTransaction = "25P03";

    /// <returns>True if Postgres, RabbitMQ or S3 could not be reached or could not answer, so that a retry can help.</returns>
    public static bool IsOutage(Exception exception) =>
        exception switch
        {
            PostgresException postgres => postgres.IsTransient
                || IsReadOnly(postgres)
                || postgres is { SqlState: PostgresErrorCodes.ProtocolViolation, Routine: null } // PgBouncer's own errors
                || _notYetThere.Contains(postgres.SqlState)
                || postgres.SqlState is IdleInTransaction or "57P01" or "57P02" or "57P03" or "53300",
            NpgsqlException => true,
            RabbitMQClientException or BrokerUnreachableException => true, // the second is an IOException from the handshake
            AmazonServiceException s3 => (int)s3.StatusCode is 0 or (>= 500 and not 501) or 429
                || (s3.InnerException is { } inner && IsOutage(inner)),
            AmazonClientException or HttpRequestException or SocketException or TimeoutException or HttpIOException => true,
            IOException { InnerException: SocketException } => true,
            AggregateException all => all.InnerExceptions.Any(IsOutage),
            OperationCanceledException { InnerException: TimeoutException } => true,
            _ => exception.InnerException is { } cause && IsOutage(cause),
        };

    /// <summary>Whether the server is no longer the primary. A standby refuses unlogged tables already while it plans.</summary>
    public static bool IsReadOnly(Exception exception) =>
        exception
            is PostgresException
                and (
                    { SqlState: PostgresErrorCodes.ReadOnlySqlTransaction }
                    or { SqlState: PostgresErrorCodes.FeatureNotSupported, Routine: "get_relation_info" }
                );
}
