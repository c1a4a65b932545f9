using System.Diagnostics.CodeAnalysis;
using System.Security.Authentication;
using Lifecycle.Contracts.Messaging;
using Lifecycle.Store.Messaging;
using RabbitMQ.Client;
using RabbitMQ.Client.Exceptions;
using VideoPlatform.ServiceDefaults;

namespace VideoPlatform.Backup.Preflight;

/// <summary>Declares the platform's topology, and sends a message that no service subscribes to.</summary>
internal static class BrokerPreflight
{
    private const string Rights = "Use a virtual host of its own, and give the user the configure, write and read permissions .* on it.";

    public static async Task RunAsync(string address, PreflightReport report)
    {
        IConnection connection = null!;
        if (!await report.RequireAsync("connect", Advise, async ct => connection = await ConnectAsync(address, ct)))
        {
            return;
        }

        await using (connection)
        {
            _ =
                await report.RequireAsync("declare exchanges and quorum queues", Rights, ct => Broker.InstallAsync(connection, ct))
                && await report.RequireAsync("publish with confirmation, and receive", Rights, ct => SendAsync(connection, ct));
        }
    }

    [SuppressMessage("Design", "MA0054", Justification = "The caught exception can quote the password.")]
    private static Task<IConnection> ConnectAsync(string address, CancellationToken ct)
    {
        ConnectionFactory factory = new() { AutomaticRecoveryEnabled = false };
        try
        {
            factory.Uri = new(address);
        }
        catch (Exception exception) when (exception is ArgumentException or FormatException)
        {
            throw new FormatException("The address cannot be read.");
        }

        factory.VerifyHostName();
        return factory.CreateConnectionAsync("preflight", ct);
    }

    private static string Advise(Exception cause) =>
        cause switch
        {
            FormatException => "Write amqps://USER:PASSWORD@HOST:PORT/VHOST, and percent-encode characters such as @ : / # in each part.",
            AuthenticationException => "Use the host name of the server's certificate. Add a private authority with SSL_CERT_DIR.",
            AuthenticationFailureException => "Correct the user and the password.",
            OperationInterruptedException => Rights,
            _ => "Check the host, the port and the firewall. amqps usually has port 5671, amqp 5672.",
        };

    private static async Task SendAsync(IConnection connection, CancellationToken ct)
    {
        CreateChannelOptions confirming = new(publisherConfirmationsEnabled: true, publisherConfirmationTrackingEnabled: true);
        await using var channel = await connection.CreateChannelAsync(confirming, ct);
        var queue = (await channel.QueueDeclareAsync(cancellationToken: ct)).QueueName;
        var key = $"preflight.{Guid.NewGuid():N}";
        await channel.QueueBindAsync(queue, Topology.Work, key, cancellationToken: ct);
        await channel.BasicPublishAsync(Topology.Work, key, mandatory: true, "{}"u8.ToArray(), ct);
        PreflightReport.Expect(await channel.BasicGetAsync(queue, autoAck: true, ct) is not null, "The message did not arrive.");
    }
}
