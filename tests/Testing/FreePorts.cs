using System.Net;
using System.Net.Sockets;

namespace Testing;

/// <summary>
/// Finds loopback ports for programs that cannot choose one themselves, or that stop and come back. They are below the range from which
/// Linux assigns ports, so that no connection or bind to port 0 takes one in the meantime.
/// </summary>
public static class FreePorts
{
    private const int First = 16_000;
    private const int Count = 16_000;

    /// <summary>Each process counts from its own place.</summary>
    private static int _last = Random.Shared.Next(Count);

    public static int Tcp() => Next(SocketType.Stream);

    public static int Udp() => Next(SocketType.Dgram);

    private static int Next(SocketType type)
    {
        while (true)
        {
            var port = First + (Interlocked.Increment(ref _last) % Count);
            using Socket socket = new(AddressFamily.InterNetwork, type, ProtocolType.Unspecified);
            try
            {
                socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
                return port;
            }
            catch (SocketException exception) when (exception.SocketErrorCode == SocketError.AddressAlreadyInUse)
            {
                // Another program has it.
            }
        }
    }
}
