using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Live.Ingest.Tls;

/// <summary>Follows the certificate's files, because a restart for each renewal would end broadcasts.</summary>
internal sealed partial class RtmpsCertificate(IOptions<RtmpsOptions> options, ILogger<RtmpsCertificate> logger)
{
    private readonly Lock _gate = new();
    private (string Chain, string Key) _loaded;
    private SslStreamCertificateContext? _current;
    private bool _hasWarned;

    /// <summary>Returns the last certificate that could be loaded. During a renewal, the two files do not match.</summary>
    /// <exception cref="InvalidOperationException">There has never been one.</exception>
    public SslStreamCertificateContext Load()
    {
        lock (_gate)
        {
            try
            {
                // Contents are compared: Kubernetes and certbot replace links, and file times do not show that.
                var chain = File.ReadAllText(options.Value.CertificateFile);
                var key = options.Value.KeyFile.Length > 0 ? File.ReadAllText(options.Value.KeyFile) : chain;
                if ((chain, key) != _loaded)
                {
                    X509Certificate2Collection authorities = [];
                    authorities.ImportFromPem(chain);
                    _current = SslStreamCertificateContext.Create(X509Certificate2.CreateFromPem(chain, key), authorities, offline: true);
                    (_loaded, _hasWarned) = ((chain, key), false);
                }
            }
            catch (Exception exception)
                when (exception is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException)
            {
                if (_current is null)
                {
                    throw new InvalidOperationException(
                        $"Rtmps:CertificateFile and Rtmps:KeyFile must be a certificate and its key as PEM. {exception.Message}",
                        exception
                    );
                }

                if (!_hasWarned)
                {
                    Log.Kept(logger, exception.Message);
                    _hasWarned = true;
                }
            }

            return _current!;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "RTMPS keeps its previous certificate, because the new one cannot be loaded: {Reason}")]
        public static partial void Kept(ILogger logger, string reason);
    }
}
