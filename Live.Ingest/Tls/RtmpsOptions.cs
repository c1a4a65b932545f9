using System.ComponentModel.DataAnnotations;

namespace Live.Ingest.Tls;

/// <summary>Section <c>Rtmps</c>: RTMP over TLS. It is off without a certificate.</summary>
public sealed class RtmpsOptions
{
    public const string Section = "Rtmps";

    [Range(1, 65535, ErrorMessage = "Rtmps:Port must be between 1 and 65535.")]
    public int Port { get; set; } = 1936;

    /// <summary>PEM: the certificate, then its intermediate authorities.</summary>
    public string CertificateFile { get; set; } = "";

    /// <summary>PEM. Empty if the key is in <see cref="CertificateFile"/>.</summary>
    public string KeyFile { get; set; } = "";
}
