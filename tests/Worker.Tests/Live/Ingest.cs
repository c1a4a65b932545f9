using System.Diagnostics;
using System.Net;
using System.Net.Sockets;

namespace Worker.Tests.Live;

/// <summary>An RTMP server and its broadcasters. As on the platform's server, players can connect before a broadcast begins.</summary>
internal sealed class Ingest : IAsyncDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("live-ingest-").FullName;
    private readonly Process _nginx;
    private readonly List<Process> _broadcasters = [];

    private Ingest(int port)
    {
        Port = port;
        File.WriteAllText(
            Path.Combine(_folder, "nginx.conf"),
            $$"""
            load_module /usr/lib/nginx/modules/ngx_rtmp_module.so;
            worker_processes 1;
            daemon off;
            pid {{_folder}}/nginx.pid;
            error_log {{_folder}}/error.log info;
            events { worker_connections 64; }
            rtmp { access_log off; server { listen 127.0.0.1:{{port}}; application live {
              live on; idle_streams on; publish_notify on; drop_idle_publisher 10s; } } }
            """
        );
        _nginx = Process.Start(
            "nginx",
            ["-p", _folder, "-c", Path.Combine(_folder, "nginx.conf"), "-e", Path.Combine(_folder, "error.log")]
        );
    }

    public int Port { get; }

    public static async Task<Ingest> StartAsync()
    {
        Ingest ingest = new(FreePorts.Tcp());
        await Poll.UntilAsync(
            async () =>
            {
                using TcpClient client = new();
                try
                {
                    await client.ConnectAsync(IPAddress.Loopback, ingest.Port);
                    return true;
                }
                catch (SocketException)
                {
                    return false;
                }
            },
            TimeSpan.FromSeconds(20),
            "the RTMP server"
        );
        return ingest;
    }

    public string UrlOf(string name) => $"rtmp://127.0.0.1:{Port}/live/{name}";

    /// <summary>Waits until a worker has asked for a stream. It would receive an earlier broadcast only from the next key frame.</summary>
    public Task UntilPlayedAsync(TimeSpan within) =>
        Poll.UntilAsync(
            () => File.ReadAllTextAsync(Path.Combine(_folder, "error.log"), Ct),
            log => log.Contains("play: name=", StringComparison.Ordinal),
            within,
            "a worker at the ingest"
        );

    /// <summary>Pushes a file in real time. The process ends with the file.</summary>
    /// <param name="output">More options of ffmpeg.</param>
    public Process Push(string name, string source, params string[] output)
    {
        var process = Process.Start(
            "ffmpeg",
            [.. "-hide_banner -nostdin -v error -re -i".Split(' '), source, .. output, "-c", "copy", "-f", "flv", UrlOf(name)]
        );
        _broadcasters.Add(process);
        return process;
    }

    /// <summary>Waits for an SRT caller, then sends it a file in real time.</summary>
    /// <returns>The port.</returns>
    public int ListenSrt(string source)
    {
        var port = FreePorts.Udp();
        _broadcasters.Add(
            Process.Start(
                "ffmpeg",
                [
                    .. "-hide_banner -nostdin -v error -re -i".Split(' '),
                    source,
                    "-c",
                    "copy",
                    "-f",
                    "mpegts",
                    $"srt://127.0.0.1:{port}?mode=listener",
                ]
            )
        );
        return port;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var process in (Process[])[.. _broadcasters, _nginx])
        {
            if (!process.HasExited)
            {
                process.Kill(entireProcessTree: true);
            }

            await process.WaitForExitAsync();
            process.Dispose();
        }

        Directory.Delete(_folder, recursive: true);
    }
}
