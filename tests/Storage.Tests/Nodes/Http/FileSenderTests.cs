using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Threading.Channels;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Storage.Tests.Nodes.Logs;
using VideoPlatform.ServiceDefaults;

namespace Storage.Tests.Nodes.Http;

public sealed class FileSenderTests : IAsyncDisposable
{
    /// <summary>More than the buffers of a loopback connection hold.</summary>
    private const int FileBytes = 32 << 20;

    private const int TcpCork = 3;

    private static readonly TimeSpan _within = TimeSpan.FromSeconds(30);

    private readonly byte[] _bytes = LogHost.Bytes(1, FileBytes);
    private readonly string _path = Path.GetTempFileName();
    private readonly Channel<bool> _ended = Channel.CreateUnbounded<bool>();
    private WebApplication? _app;
    private Socket? _socket;

    [Fact]
    public async Task Pipelined_answers_keep_their_order_even_if_the_headers_fill_the_socket()
    {
        (int Offset, int Length, int Padding)[] parts = [(7, 5 << 20, 0), (1, 1, 8 << 20), (4096, 3 << 20, 60_000), (0, 70_000, 0)];
        using var client = await ConnectAsync([.. parts.Select(part => $"/{part.Offset}/{part.Length}/{part.Padding}")]);
        using BufferedStream answers = new(client.GetStream());
        foreach (var (offset, length, _) in parts)
        {
            var head = ReadHead(answers);
            Assert.StartsWith("HTTP/1.1 200 OK", head);
            Assert.True(Ascii.IsValid(head), "the file has overtaken the headers");
            var body = new byte[length];
            await answers.ReadExactlyAsync(body, Ct);
            Assert.True(_bytes.AsSpan(offset, length).SequenceEqual(body));
        }
    }

    /// <summary>A socket that stayed corked would hold back the last bytes of every answer for 200 ms.</summary>
    [Fact]
    public async Task The_socket_is_not_corked_after_an_answer()
    {
        using var client = await ConnectAsync(["/0/1000/0"]);
        await EndedAsync();
        var isCorked = new byte[sizeof(int)];
        _socket!.GetRawSocketOption((int)SocketOptionLevel.Tcp, TcpCork, isCorked);
        Assert.Equal(0, BitConverter.ToInt32(isCorked));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Sending_ends_if_the_client_leaves_or_stops_reading(bool leaves)
    {
        using var client = await ConnectAsync([$"/0/{FileBytes}/0"], minBytesPerSecond: leaves ? 1 : 1e9);
        ReadHead(client.GetStream());
        if (leaves)
        {
            client.Close();
        }

        await EndedAsync();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_file_that_is_too_short_breaks_the_connection(bool isCutMeanwhile)
    {
        using HttpClient client = new() { BaseAddress = await StartAsync(), Timeout = _within };
        await Assert.ThrowsAsync<HttpRequestException>(async () =>
        {
            var target = $"/{(isCutMeanwhile ? 0 : 1)}/{FileBytes}/0";
            using var answer = await client.GetAsync(target, HttpCompletionOption.ResponseHeadersRead, Ct);
            using (var file = File.OpenHandle(_path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite))
            {
                RandomAccess.SetLength(file, FileBytes / 2);
            }

            await answer.Content.LoadIntoBufferAsync(Ct).WaitAsync(_within, Ct);
        });
        await EndedAsync();
    }

    [Fact]
    public async Task An_encrypted_connection_has_no_sender()
    {
        using var key = ECDsa.Create();
        var now = TimeProvider.System.GetUtcNow();
        using var certificate = new CertificateRequest("CN=node", key, HashAlgorithmName.SHA256).CreateSelfSigned(now, now.AddDays(1));
        var address = await StartAsync(builder =>
            builder
                .WebHost.UseKestrelHttpsConfiguration()
                .UseUrls("https://127.0.0.1:0")
                .ConfigureKestrel(kestrel => kestrel.ConfigureHttpsDefaults(https => https.ServerCertificate = certificate))
        );
        using SocketsHttpHandler handler = new();
        handler.SslOptions.RemoteCertificateValidationCallback = (_, shown, _, _) => certificate.Equals(shown);
        using HttpClient client = new(handler) { BaseAddress = address };

        Assert.Equal("no sender", await client.GetStringAsync("/0/100/0", Ct));
    }

    public async ValueTask DisposeAsync()
    {
        if (_app is not null)
        {
            await _app.DisposeAsync();
        }

        File.Delete(_path);
    }

    private static string ReadHead(Stream answer)
    {
        List<byte> head = [];
        while (head is not [.., (byte)'\r', (byte)'\n', (byte)'\r', (byte)'\n'])
        {
            head.Add(checked((byte)answer.ReadByte()));
        }

        return Encoding.Latin1.GetString([.. head]);
    }

    private Task<bool> EndedAsync() => _ended.Reader.ReadAsync(Ct).AsTask().WaitAsync(_within, Ct);

    private async Task<TcpClient> ConnectAsync(string[] targets, double minBytesPerSecond = 1)
    {
        var address = await StartAsync(builder =>
            builder.WebHost.ConfigureKestrel(kestrel =>
                kestrel.Limits.MinResponseDataRate = new(minBytesPerSecond, TimeSpan.FromSeconds(2))
            )
        );
        TcpClient client = new() { ReceiveBufferSize = 64 << 10, ReceiveTimeout = (int)_within.TotalMilliseconds };
        await client.ConnectAsync(address.Host, address.Port, Ct);
        var requests = string.Concat(targets.Select(target => $"GET {target} HTTP/1.1\r\nHost: node\r\n\r\n"));
        await client.GetStream().WriteAsync(Encoding.ASCII.GetBytes(requests), Ct);
        return client;
    }

    private async Task<Uri> StartAsync(Action<WebApplicationBuilder>? configure = null)
    {
        await File.WriteAllBytesAsync(_path, _bytes, Ct);
        _app = LocalServer.Create(builder =>
        {
            FileSender.AddTo(builder.Services);
            configure?.Invoke(builder);
        });
        _app.MapGet("/{offset}/{length}/{padding}", SendAsync);
        await _app.StartAsync(Ct);
        return new(_app.Urls.Single());
    }

    private async Task SendAsync(HttpContext context, int offset, int length, int padding)
    {
        if (FileSender.Of(context) is not { } sender)
        {
            await context.Response.WriteAsync("no sender", context.RequestAborted);
            return;
        }

        _socket = context.Features.Get<IConnectionSocketFeature>()!.Socket;
        context.Response.Headers["X-Padding"] = new string('x', padding);
        await using FileStream file = new(_path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite, bufferSize: 0, useAsync: true);
        await sender.SendAsync(context.Response, file, offset, length, context.RequestAborted);
        _ended.Writer.TryWrite(true);
    }
}
