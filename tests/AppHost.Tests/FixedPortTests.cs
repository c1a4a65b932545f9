using System.Net;
using System.Net.Sockets;

namespace AppHost.Tests;

public sealed class FixedPortTests : IDisposable
{
    private readonly DirectoryInfo _state = Directory.CreateTempSubdirectory("state-");

    public void Dispose() => _state.Delete(recursive: true);

    [Theory]
    [InlineData("ASPNETCORE_URLS")]
    [InlineData("ASPIRE_RESOURCE_SERVICE_ENDPOINT_URL")]
    public async Task A_port_in_use_gets_one_line_with_its_number_and_the_remedy(string setting)
    {
        var port = FreePorts.Tcp();
        using TcpListener other = new(IPAddress.Loopback, port);
        other.Start();

        await using AppHostProcess run = new("--ephemeral", "--state", _state.FullName, $"--{setting}=http://127.0.0.1:{port}");

        Assert.Equal(2, await run.ExitAsync());
        await Poll.UntilAsync(() => run.Output.Length > 0, Timely.Within(5), "the reason");
        Assert.Matches($"^Port {port}, which the dashboard needs, is in use.* --ephemeral --state {_state.FullName}$", run.Output.Trim());
    }
}
