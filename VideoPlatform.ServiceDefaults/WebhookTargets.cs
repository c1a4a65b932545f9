using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Options;

namespace VideoPlatform.ServiceDefaults;

/// <summary>Thrown if the receiver's host has an address that webhooks must not reach.</summary>
public sealed class RefusedTargetException() : IOException("The host has an address that is not public.");

/// <summary>
/// Connects to receivers. Webhook URLs are untrusted: all addresses of the host must be public when the connection is made. The connection
/// uses these addresses, because a second DNS lookup could return others.
/// </summary>
public sealed class WebhookTargets(IOptions<WebhookTargetOptions> options)
{
    /// <summary>
    /// IPv4: special-purpose addresses (RFC 6890), including multicast and reserved ones. IPv6: addresses for protocols such as Teredo, for
    /// documentation, and for 6to4, which can lead to any IPv4 address.
    /// </summary>
    private static readonly IPNetwork[] _special =
    [
        .. (
            "0.0.0.0/8 10.0.0.0/8 100.64.0.0/10 127.0.0.0/8 169.254.0.0/16 172.16.0.0/12 192.0.0.0/24 192.0.2.0/24 192.88.99.0/24 "
            + "192.168.0.0/16 198.18.0.0/15 198.51.100.0/24 203.0.113.0/24 224.0.0.0/4 240.0.0.0/4 "
            + "2001::/23 2001:db8::/32 2002::/16 3fff::/20"
        )
            .Split(' ')
            .Select(network => IPNetwork.Parse(network)),
    ];

    /// <summary>Global unicast addresses of IPv6. All are public except <see cref="_special"/>.</summary>
    private static readonly IPNetwork _global6 = IPNetwork.Parse("2000::/3");

    /// <summary>NAT64 addresses. The last four bytes are the IPv4 address of the target.</summary>
    private static readonly IPNetwork _nat64 = IPNetwork.Parse("64:ff9b::/96");

    public static bool IsPublic(IPAddress address) =>
        address.IsIPv4MappedToIPv6 ? IsPublic(address.MapToIPv4())
        : _nat64.Contains(address) ? IsPublic(new IPAddress(address.GetAddressBytes().AsSpan(12)))
        : (address.AddressFamily == AddressFamily.InterNetwork || _global6.Contains(address))
            && !Array.Exists(_special, network => network.Contains(address));

    /// <summary>Whether a host given as an IP address is refused. Host names are checked when the connection is made.</summary>
    public bool Refuses(string host) => IPAddress.TryParse(host, out var literal) && !Accepts(host, [literal]);

    /// <summary>Implements <see cref="SocketsHttpHandler.ConnectCallback"/>.</summary>
    public ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken ct) =>
        ConnectAsync(context.DnsEndPoint.Host, context.DnsEndPoint.Port, ct);

    /// <exception cref="RefusedTargetException">An address of the host is not public. No connection was made.</exception>
    public async ValueTask<Stream> ConnectAsync(string host, int port, CancellationToken ct)
    {
        IPAddress[] addresses = IPAddress.TryParse(host, out var literal) ? [literal] : await Dns.GetHostAddressesAsync(host, ct);
        if (!Accepts(host, addresses))
        {
            throw new RefusedTargetException();
        }

        Socket socket = new(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(addresses, port, ct);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private bool Accepts(string host, IPAddress[] addresses) =>
        options.Value.AllowPrivateTargets
        || options.Value.AllowedHosts.Contains(host, StringComparer.OrdinalIgnoreCase)
        || Array.TrueForAll(addresses, IsPublic);
}
