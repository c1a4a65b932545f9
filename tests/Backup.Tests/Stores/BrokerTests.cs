using System.Net;
using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using RabbitMQ.Client;
using VideoPlatform.ServiceDefaults;

namespace Backup.Tests.Stores;

public sealed class BrokerTests(Servers servers)
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_service_connects_by_amqps_only_if_the_certificate_names_the_host(bool namesHost)
    {
        using var certificate = Issue(namesHost);
        Uri broker = new(servers.RabbitMQ);
        await using TcpProxy tls = new(broker.Host, broker.Port, certificate);
        var builder = WebApplication.CreateBuilder([
            $"--ConnectionStrings:messaging={servers.RabbitMQ}",
            $"--ConnectionStrings:external_messaging=amqps://{broker.UserInfo}@127.0.0.1:{tls.Port}",
        ]);
        await using var service = builder.AddRabbitMQ("messaging").Build();
        var factory = (ConnectionFactory)service.Services.GetRequiredService<IConnectionFactory>();
        factory.Ssl.AcceptablePolicyErrors |= SslPolicyErrors.RemoteCertificateChainErrors; // as if a public authority had signed it

        var refusal = await Record.ExceptionAsync(async () => await (await factory.CreateConnectionAsync(Ct)).DisposeAsync());

        Assert.Equal(namesHost ? null : typeof(AuthenticationException), refusal?.GetBaseException().GetType());
    }

    [Theory]
    [Trait("Category", "Stores")]
    [InlineData(true, "Failed: 0.")]
    [InlineData(false, "Use the host name of the server's certificate")]
    public async Task A_private_authority_is_trusted_but_only_for_the_right_host(bool namesHost, string expected)
    {
        using var certificate = Issue(namesHost);
        Uri broker = new(servers.RabbitMQ);
        await using TcpProxy tls = new(broker.Host, broker.Port, certificate);
        var folder = Directory.CreateTempSubdirectory("authorities-");
        await File.WriteAllTextAsync(Path.Combine(folder.FullName, "own.pem"), certificate.ExportCertificatePem(), Ct);
        await using ProductProcess preflight = new(
            Repository.ProgramOf("VideoPlatform.Backup"),
            ["preflight"],
            ("SSL_CERT_DIR", $"/etc/ssl/certs:{folder.FullName}"),
            ("ConnectionStrings__messaging", $"amqps://{broker.UserInfo}@127.0.0.1:{tls.Port}")
        );
        await preflight.ExitedAsync();
        folder.Delete(recursive: true);
        Assert.Contains(expected, preflight.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_preflight_sends_a_message_and_explains_a_missing_virtual_host()
    {
        await Preflights.ExpectAsync("messaging", servers.RabbitMQ, 0, "ok       publish");
        await Preflights.ExpectAsync("messaging", $"{servers.RabbitMQ}/missing", 1, "Use a virtual host");
    }

    private static X509Certificate2 Issue(bool namesHost)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        CertificateRequest request = new("CN=Broker", key, HashAlgorithmName.SHA256);
        SubjectAlternativeNameBuilder names = new();
        names.AddDnsName("other.invalid");
        if (namesHost)
        {
            names.AddIpAddress(IPAddress.Loopback);
        }

        request.CertificateExtensions.Add(names.Build());
        var now = TimeProvider.System.GetUtcNow();
        return request.CreateSelfSigned(now.AddDays(-1), now.AddDays(1));
    }
}
