using System.IO.Pipelines;
using System.Security.Cryptography;

namespace Live.Ingest.Rtmp;

/// <summary>The handshake (5.2): each side sends a packet of random bytes and echoes the other's.</summary>
internal static class RtmpHandshake
{
    private const byte Version = 3;
    private const int PacketBytes = 1536;

    /// <summary>The time and the server's version. Both are zero, so that clients expect no Flash digest.</summary>
    private const int ZeroBytes = 8;

    /// <exception cref="InvalidDataException">The client does not speak plain RTMP.</exception>
    /// <exception cref="EndOfStreamException">The client has closed the connection.</exception>
    public static async Task AcceptAsync(IDuplexPipe transport, CancellationToken ct)
    {
        await using var input = transport.Input.AsStream(leaveOpen: true);
        var response = new byte[1 + (2 * PacketBytes)];
        await input.ReadExactlyAsync(response.AsMemory(0, 1), ct);
        if (response[0] != Version)
        {
            throw new InvalidDataException($"The handshake asks for version {response[0]}; plain RTMP has version {Version}.");
        }

        RandomNumberGenerator.Fill(response.AsSpan(1 + ZeroBytes, PacketBytes - ZeroBytes));
        await input.ReadExactlyAsync(response.AsMemory(1 + PacketBytes), ct);
        await transport.Output.WriteAsync(response, ct);

        // The echo is not compared: a client can send a digest instead.
        await input.ReadExactlyAsync(response.AsMemory(0, PacketBytes), ct);
    }

    /// <summary>The client's side.</summary>
    public static async Task OfferAsync(Stream server, CancellationToken ct)
    {
        byte[] packet = [Version, .. new byte[ZeroBytes], .. RandomNumberGenerator.GetBytes(PacketBytes - ZeroBytes)];
        await server.WriteAsync(packet, ct);
        await server.ReadExactlyAsync(packet.AsMemory(0, 1), ct);
        if (packet[0] != Version)
        {
            throw new InvalidDataException("The server does not speak plain RTMP.");
        }

        await server.ReadExactlyAsync(packet.AsMemory(1), ct);
        await server.WriteAsync(packet.AsMemory(1), ct);
        await server.ReadExactlyAsync(packet.AsMemory(1), ct);
    }
}
