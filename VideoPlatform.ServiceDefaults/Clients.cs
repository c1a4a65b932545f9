using System.Net.Security;
using Amazon.S3;
using Lifecycle.Contracts;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Npgsql;
using RabbitMQ.Client;

namespace VideoPlatform.ServiceDefaults;

/// <summary>
/// Registers the stores' clients by connection name: Aspire's integrations with the platform's limits, and S3, which has none.
/// </summary>
public static class Clients
{
    private static readonly TimeSpan _probeWithin = TimeSpan.FromSeconds(3);

    /// <summary>
    /// How long a transaction can be idle before Postgres ends it. Without this, a process that is suspended inside a transaction (SIGSTOP,
    /// a suspended machine) would keep its locks and block every replica that needs them. Shorter than a task's lease.
    /// </summary>
    private static readonly TimeSpan _idleInTransaction = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Registers an <see cref="NpgsqlDataSource"/> of up to <paramref name="connections"/> connections, and its health check.
    /// </summary>
    /// <param name="connections">The connection string can set a lower limit.</param>
    public static WebApplicationBuilder AddPostgres(this WebApplicationBuilder builder, string name, int connections)
    {
        NpgsqlConnectionStringBuilder connection = new(Required(builder.Configuration, name))
        {
            Timeout = 5,
            CommandTimeout = 15,
            KeepAlive = 15,
            MaxAutoPrepare = 64,
            // A reset is seven more statements for each use of a connection. Code that takes a session's lock must release it itself.
            NoResetOnClose = true,
            // Migration 000 waits for sessions with the bare name.
            ApplicationName = DataFormat.SessionName($"videoplatform/{builder.Environment.ApplicationName}"),
        };
        connection.MaxPoolSize = Math.Min(connection.MaxPoolSize, connections);
        builder.AddNpgsqlDataSource(
            name,
            settings =>
            {
                settings.ConnectionString = connection.ToPrimary().ConnectionString;
                (settings.DisableTracing, settings.DisableMetrics) = (!builder.ExportsTelemetry(), !builder.ExportsMetrics());
                settings.DisableHealthChecks = true; // the same check follows, under the connection's name
            },
            source =>
                source.BeginSessionsWith(
                    $"set idle_in_transaction_session_timeout = {_idleInTransaction.TotalMilliseconds:0}; {DataFormat.SetSearchPath}"
                )
        );
        builder.Services.AddHostedService<DemotionWatch>();
        builder
            .Services.AddHealthChecks()
            .AddNpgSql(services => services.GetRequiredService<NpgsqlDataSource>(), name: name, timeout: _probeWithin);
        builder.Logging.AddFilter("Npgsql", LogLevel.Warning); // it logs the text of every statement as information
        return builder;
    }

    /// <summary>Registers a RabbitMQ connection factory. The broker is not part of readiness: without it, the platform polls.</summary>
    public static WebApplicationBuilder AddRabbitMQ(this WebApplicationBuilder builder, string name)
    {
        // compose.yaml cannot choose between two addresses, so it passes both.
        var address = builder.Configuration.GetConnectionString($"external_{name}") is { Length: > 0 } external
            ? external
            : Required(builder.Configuration, name);
        builder.AddRabbitMQClient(
            name,
            settings =>
            {
                settings.ConnectionString = address;
                settings.DisableHealthChecks = true; // it would open another connection besides that of the Broker class
                // The client's consumer spans start traces of their own. OpenTelemetryDefaults adds the publisher's.
                settings.DisableTracing = true;
            },
            factory =>
            {
                factory.VerifyHostName();
                factory.AutomaticRecoveryEnabled = false; // the Broker class reconnects, and then reads what it missed
                factory.RequestedHeartbeat = TimeSpan.FromSeconds(10);
                factory.ClientProvidedName = builder.Environment.ApplicationName;
            }
        );
        // It logs every lost connection as an error. The Broker class logs it once, as a warning.
        builder.Logging.AddFilter("RabbitMQ.Client", LogLevel.None);
        return builder;
    }

    /// <summary>For an amqps address, the client's default is to send the password to a server with any trusted certificate.</summary>
    public static void VerifyHostName(this ConnectionFactory factory)
    {
        factory.Ssl.ServerName = factory.HostName;
        factory.Ssl.AcceptablePolicyErrors = SslPolicyErrors.None;
    }

    /// <summary>Registers an <see cref="IAmazonS3"/> from the connection string of <see cref="S3Settings"/>.</summary>
    public static WebApplicationBuilder AddS3(this WebApplicationBuilder builder, string name, Action<string> onBucket)
    {
        S3Settings settings = new(Required(builder.Configuration, name));
        builder.Services.AddSingleton<IAmazonS3>(_ => settings.Open());
        onBucket(settings.Bucket);
        builder
            .Services.AddHealthChecks()
            .Add(
                new(name, services => new BucketCheck(services.GetRequiredService<IAmazonS3>(), settings.Bucket), null, null, _probeWithin)
            );
        return builder;
    }

    private static string Required(ConfigurationManager configuration, string name) =>
        configuration.GetConnectionString(name)
        ?? throw new InvalidOperationException(
            $"ConnectionStrings:{name} is not set. "
                + $"Start the platform with ./run, or set the environment variable ConnectionStrings__{name}."
        );

    /// <summary>Healthy if the bucket can be listed. The health check service reports the exception of a failure.</summary>
    private sealed class BucketCheck(IAmazonS3 s3, string bucket) : IHealthCheck
    {
        public async Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
        {
            await s3.ListObjectsV2Async(new() { BucketName = bucket, MaxKeys = 1 }, cancellationToken);
            return HealthCheckResult.Healthy();
        }
    }
}
