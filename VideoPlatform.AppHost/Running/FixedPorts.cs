using System.Net;
using System.Net.Sockets;
using VideoPlatform.AppHost.Servers;
using VideoPlatform.AppHost.State;

namespace VideoPlatform.AppHost.Running;

/// <summary>Checks the ports that a run cannot choose, before anything starts.</summary>
internal static class FixedPorts
{
    /// <summary>The orchestrator of a killed run cleans up within 20 s.</summary>
    private static readonly TimeSpan _cleanupTimeout = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan _pollInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>The settings with the dashboard's addresses, and their default ports.</summary>
    public static IReadOnlyList<(string Setting, int Port)> OfDashboard { get; } =
    [("ASPNETCORE_URLS", 18888), ("ASPIRE_DASHBOARD_OTLP_ENDPOINT_URL", 18889), ("ASPIRE_RESOURCE_SERVICE_ENDPOINT_URL", 18890)];

    /// <exception cref="DistributedApplicationException">A port stays in use.</exception>
    public static async Task RequireAsync(IDistributedApplicationBuilder builder, bool hasRunBefore, CancellationToken ct)
    {
        var begun = TimeProvider.System.GetTimestamp();
        foreach (var (user, port, protocol) in Of(builder))
        {
            while (IsTaken(port, protocol))
            {
                if (!hasRunBefore || TimeProvider.System.GetElapsedTime(begun) > _cleanupTimeout)
                {
                    throw new DistributedApplicationException(
                        $"Port {port}, which {user} needs, is in use. Stop the program that listens on it, "
                            + $"or take free ports with: --ephemeral --state {StateFolder.Of(builder)}"
                    );
                }

                await Task.Delay(_pollInterval, TimeProvider.System, ct);
            }
        }
    }

    private static IEnumerable<(string User, int Port, ProtocolType Protocol)> Of(IDistributedApplicationBuilder builder)
    {
        foreach (var resource in builder.Resources)
        {
            foreach (var endpoint in resource.Annotations.OfType<EndpointAnnotation>())
            {
                if (builder.FixedPort(endpoint.Port) is { } port)
                {
                    yield return (resource.Name, port, endpoint.Protocol);
                }
            }
        }

        // Only a run with a dashboard has its token.
        foreach (var (setting, _) in builder.Configuration["AppHost:BrowserToken"] is null ? [] : OfDashboard)
        {
            if (Uri.TryCreate(builder.Configuration[setting], UriKind.Absolute, out var address))
            {
                yield return ("the dashboard", address.Port, ProtocolType.Tcp);
            }
        }
    }

    private static bool IsTaken(int port, ProtocolType protocol)
    {
        try
        {
            using Socket socket = new(
                AddressFamily.InterNetwork,
                protocol == ProtocolType.Udp ? SocketType.Dgram : SocketType.Stream,
                protocol
            );
            socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
            return false;
        }
        catch (SocketException)
        {
            return true;
        }
    }
}
