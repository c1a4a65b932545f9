using System.Diagnostics.CodeAnalysis;
using System.Net.Security;

namespace Testing;

public static class LocalClient
{
    /// <summary>Creates a client that accepts any certificate on loopback, such as the one that deploy/start generates.</summary>
    [SuppressMessage("Security", "MA0039", Justification = "Only for servers that the test has started.")]
    public static HttpClient Create(Uri? address = null)
    {
        SocketsHttpHandler sockets = new() { ConnectTimeout = TimeSpan.FromSeconds(15) };
        sockets.SslOptions.RemoteCertificateValidationCallback = (stream, _, _, _) =>
            new UriBuilder("https", ((SslStream)stream).TargetHostName).Uri.IsLoopback;
        return new(FailedConnections.Of(sockets)) { BaseAddress = address };
    }
}
