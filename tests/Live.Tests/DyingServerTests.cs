using System.Net.Sockets;
using Live.Ingest.MediaMtx;
using Live.Ingest.Restreaming;
using Live.Ingest.Sessions;
using Live.Ingest.Spooling;
using Live.Tests.Rtmp;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Live.Tests;

/// <summary>Live.Api or MediaMTX is killed at the moment when the ingest connects to it.</summary>
public sealed class DyingServerTests : IAsyncLifetime
{
    private readonly DyingServer _server = new();
    private readonly DirectoryInfo _spool = Directory.CreateTempSubdirectory();
    private IngestHost _ingest = null!;

    private IServiceProvider Services => _ingest.Server.Services;

    public async ValueTask InitializeAsync() =>
        _ingest = await IngestHost.StartAsync(
            $"LiveApi=127.0.0.1:{_server.Port}",
            "CallbackTimeoutSeconds=60",
            $"--{SpoolOptions.Section}:Path={_spool.FullName}"
        );

    public async ValueTask DisposeAsync()
    {
        await _ingest.DisposeAsync();
        _server.Dispose();
        _spool.Delete(recursive: true);
    }

    [Theory]
    [InlineData("GET", 3)]
    [InlineData("POST", 1)]
    public async Task A_service_s_default_client_retries_only_reads(string method, int attempts)
    {
        using var http = Services.GetRequiredService<IHttpClientFactory>().CreateClient();
        using HttpRequestMessage request = new(new(method), $"http://127.0.0.1:{_server.Port}/");

        await Assert.ThrowsAsync<SocketException>(() => http.SendAsync(request, Ct));

        Assert.Equal(attempts, _server.Resets);
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_recording_s_piece_is_kept_and_sent_again()
    {
        var push = Services.GetRequiredService<Spool>().Begin(new(Guid.NewGuid(), Guid.NewGuid()));
        push.Append(Messages.Video(0, "1701"));
        push.Dispose();

        await _ingest.LoggedAsync($"Warning Push {push.Ticket.Id}: a piece could not be stored");
        await _ingest.LoggedAsync($"Debug Push {push.Ticket.Id}: a piece could not be stored"); // the second attempt
        Assert.Equal(1, push.Pieces.Count);
    }

    [Fact]
    public async Task A_broadcast_is_not_taken_for_failed() =>
        Assert.False(await Services.GetRequiredService<LiveApiCallbacks>().HasFailedAsync(new(publishes: true, IngestHost.Path), Ct));

    [Fact]
    public async Task Restreams_keep_their_targets() =>
        Assert.Null(await Services.GetRequiredService<Restreamer>().SyncAsync(new("show", []), Ct));

    [Fact]
    public async Task A_failed_call_of_MediaMtx_is_a_warning()
    {
        var options = Options.Create(new MediaMtxOptions { Host = "127.0.0.1", ApiPort = _server.Port });
        using var publishers = ActivatorUtilities.CreateInstance<MediaMtxPublishers>(Services, options);

        await publishers.DisconnectAsync(new("srtConn", Guid.NewGuid()), Ct);

        await _ingest.LoggedAsync("Warning MediaMTX");
    }
}
