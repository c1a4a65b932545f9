using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Lifecycle.Contracts.Live;
using Live.Ingest.Rtmp;
using VideoPlatform.ServiceDefaults;

namespace Live.Ingest.Restreaming;

/// <summary>Opens a stream at a target, under the address rules of webhooks.</summary>
internal sealed class RestreamConnector
{
    private static readonly TimeSpan _connectTimeout = TimeSpan.FromSeconds(20);

    private readonly WebhookTargets _targets;

    // A certificate can name any address for its issuer and its revocation list, so neither is fetched.
    private readonly X509ChainPolicy _trust = new() { DisableCertificateDownloads = true, RevocationMode = X509RevocationMode.NoCheck };

    public RestreamConnector(WebhookTargets targets, IOptions<RestreamOptions> options)
    {
        _targets = targets;
        if (options.Value.CaFile.Length > 0)
        {
            _trust.TrustMode = X509ChainTrustMode.CustomRootTrust;
            _trust.CustomTrustStore.ImportFromPemFile(options.Value.CaFile);
        }
    }

    /// <returns>A text for the owner. It repeats nothing that the target has sent, except a status code.</returns>
    public static string Explain(Exception failure) =>
        failure switch
        {
            RefusedTargetException => failure.Message,
            RtmpRefusedException => $"{failure.Message} Check the URL and the key.",
            AuthenticationException => "The TLS handshake failed, or the server's certificate is not trusted.",
            SocketException socket => $"The server is unavailable ({socket.SocketErrorCode}).",
            OperationCanceledException => "Timeout while waiting for the server.",
            InvalidDataException => "The server's response is not RTMP. Check the URL.",
            IOException => "The server closed the connection. Check the key, and that it accepts the broadcast's codecs.",
            _ => $"The connection failed ({failure.GetType().Name}).",
        };

    public async Task<RtmpCaller> PublishAsync(RestreamOrder order, CancellationToken ct)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(ct);
        timeout.CancelAfter(_connectTimeout);
        Uri url = new(order.Url);
        var (isSecure, defaultPort) = url.Scheme == "rtmps" ? (true, 443) : (false, 1935);
        var plain = await _targets.ConnectAsync(url.IdnHost, url.Port < 0 ? defaultPort : url.Port, timeout.Token);
        var tls = isSecure ? new SslStream(plain) : null;
        RtmpCaller caller = new(tls ?? plain);
        try
        {
            if (tls is not null)
            {
                SslClientAuthenticationOptions client = new() { TargetHost = url.IdnHost, CertificateChainPolicy = _trust.Clone() };
                await tls.AuthenticateAsClientAsync(client, timeout.Token);
            }

            await caller.PublishAsync(url, order.Key, timeout.Token);
            return caller;
        }
        catch
        {
            caller.Dispose();
            throw;
        }
    }
}
