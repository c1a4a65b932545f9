using System.Net;
using System.Net.Sockets;

namespace Testing;

/// <summary>
/// Reserves a range of loopback ports for one AppHost. Aspire only checks that a port is free, seconds before a server binds it, so two
/// AppHosts that start together can choose the same one. The ranges are below those of <see cref="FreePorts"/>.
/// </summary>
public sealed class PortBlock : IDisposable
{
    private const int First = 10_000;
    private const int Size = 100;
    private const int Count = 60;

    /// <summary>Listens on the block's first port, which keeps other processes out until this one ends.</summary>
    private readonly TcpListener _claim;

    private PortBlock(TcpListener claim, int port) =>
        (_claim, Setting) = (claim, $"--ASPIRE_PROXYLESS_ENDPOINT_PORT_RANGE={port + 1}-{port + Size - 1}");

    /// <summary>The argument that makes an AppHost choose its ports from this block.</summary>
    public string Setting { get; }

    public static PortBlock Reserve()
    {
        // From a random block on: the processes of a killed AppHost outlive its claim.
        var offset = Random.Shared.Next(Count);
        for (var i = 0; i < Count; i++)
        {
            var port = First + ((offset + i) % Count * Size);
            TcpListener claim = new(IPAddress.Loopback, port);
            try
            {
                claim.Start();
                return new(claim, port);
            }
            catch (SocketException exception) when (exception.SocketErrorCode == SocketError.AddressAlreadyInUse)
            {
                claim.Dispose();
            }
        }

        throw new InvalidOperationException($"All {Count} blocks of ports are in use.");
    }

    public void Dispose() => _claim.Dispose();
}
