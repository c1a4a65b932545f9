using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Testing.Media;

namespace Testing;

/// <summary>A self-signed certificate and its key, as PEM files.</summary>
public sealed class LoopbackCertificate
{
    private readonly string _folder = Sources.NewFolder("certificate");

    public LoopbackCertificate(string name = "localhost")
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        CertificateRequest request = new($"CN={name}", key, HashAlgorithmName.SHA256);
        SubjectAlternativeNameBuilder names = new();
        names.AddDnsName(name);
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        var now = TimeProvider.System.GetUtcNow();
        using var certificate = request.CreateSelfSigned(now.AddDays(-1), now.AddDays(1));
        File.WriteAllText(CertificateFile, certificate.ExportCertificatePem());
        File.WriteAllText(KeyFile, key.ExportPkcs8PrivateKeyPem());
    }

    public string CertificateFile => Path.Combine(_folder, "tls.crt");

    public string KeyFile => Path.Combine(_folder, "tls.key");

    public string[] RtmpsSettings => [$"--Rtmps:CertificateFile={CertificateFile}", $"--Rtmps:KeyFile={KeyFile}"];
}
