using System.Diagnostics;
using System.Net;
using System.Net.Sockets;

namespace Live.Tests;

/// <summary>
/// Resets each connection from this process before the client's connect returns. A killed server does so only by chance, so this one
/// acts when the runtime ends its trace of the connect.
/// </summary>
internal sealed class DyingServer : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly ActivityListener _connects;
    private int _resets;

    public DyingServer()
    {
        _listener.Start();
        Port = ((IPEndPoint)_listener.LocalEndpoint).Port;
        _connects = new()
        {
            ShouldListenTo = source => source.Name == "Experimental.System.Net.Sockets",
            Sample = (ref _) => ActivitySamplingResult.AllData,
            ActivityStopped = Reset,
        };
        ActivitySource.AddActivityListener(_connects);
    }

    public int Port { get; }

    public int Resets => _resets;

    public void Dispose()
    {
        _connects.Dispose();
        _listener.Dispose();
    }

    private void Reset(Activity connect)
    {
        if (connect.Status != ActivityStatusCode.Error && Port.Equals(connect.GetTagItem("network.peer.port")))
        {
            _listener.AcceptSocket().Close(timeout: 0);
            Interlocked.Increment(ref _resets);
        }
    }
}
