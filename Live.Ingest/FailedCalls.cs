using System.Net.Sockets;
using System.Text.Json;

namespace Live.Ingest;

internal static class FailedCalls
{
    /// <summary>
    /// Whether an HTTP call got no usable response. <see cref="HttpClient"/> lets a <see cref="SocketException"/> through if the server
    /// resets a connection right after it was made, as a dying process does.
    /// </summary>
    public static bool IsFailedCall(this Exception exception) =>
        exception is HttpRequestException or SocketException or OperationCanceledException or JsonException;
}
