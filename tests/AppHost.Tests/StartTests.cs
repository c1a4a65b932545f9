using System.Net;
using System.Net.Sockets;
using Aspire.Hosting.Testing;

namespace AppHost.Tests;

/// <summary>Tests starts that go wrong, as when several platforms start at the same moment.</summary>
[Trait("Category", "Thorough")]
public sealed class StartTests
{
    [Fact]
    public async Task An_S3_server_that_lost_a_port_during_its_first_start_chooses_another()
    {
        using TcpListener other = new(IPAddress.Loopback, 0);
        other.Start();
        await using var run = await AppHostRun.CreateAsync(
            [],
            builder => builder.KeepOnly("minio", "storage-access-key", "storage-secret-key"),
            Ct
        );
        var data = Directory.CreateDirectory(Path.Combine(run.StateFolder, "data", "minio")).FullName;
        await File.WriteAllTextAsync(Path.Combine(data, "mon.port"), $"{((IPEndPoint)other.LocalEndpoint).Port}", Ct);
        await File.WriteAllTextAsync(Path.Combine(data, "mon.done"), "", Ct);

        await run.StartAsync(Ct);

        Assert.False(other.Pending());
    }

    [Fact]
    public async Task A_server_that_cannot_start_is_described_with_its_own_words_and_has_a_reserved_port()
    {
        await using var run = await LoneGateway.CreateAsync(_ => "nonsense;");
        await run.Application.StartAsync(Ct);

        await Poll.UntilAsync(
            () => run.DescribeUnhealthyAsync(Ct),
            text => text.StartsWith("gateway: ", StringComparison.Ordinal) && text.Contains("\"nonsense\"", StringComparison.Ordinal),
            Timely.Within(10),
            "nginx's complaint"
        );
        using TcpListener rival = new(IPAddress.Loopback, run.Application.GetEndpoint("gateway", "http").Port / 100 * 100);
        Assert.Throws<SocketException>(rival.Start);
    }
}
