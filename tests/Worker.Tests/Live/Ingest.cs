using System.Diagnostics;
using Live.Ingest;
using Microsoft.AspNetCore.Builder;
using VideoPlatform.Media.Live.Flv;

namespace Worker.Tests.Live;

/// <summary>The platform's RTMP server, which here admits every client, and its broadcasters.</summary>
internal sealed class Ingest : IAsyncDisposable
{
    private readonly WebApplication _api = LocalServer.Create();
    private readonly List<Process> _broadcasters = [];
    private WebApplication _server = null!;
    private int _plays;

    private Ingest() =>
        _api.Run(context =>
        {
            if (context.Request.Path == "/ingest/play")
            {
                Interlocked.Increment(ref _plays);
            }

            return Task.CompletedTask;
        });

    public int Port { get; } = FreePorts.Tcp();

    public static async Task<Ingest> StartAsync(params string[] settings)
    {
        Ingest ingest = new();
        await ingest._api.StartAsync();
        ingest._server = IngestServer.Build([
            $"--RTMP_PORT={ingest.Port}",
            $"--LIVE_API={new Uri(ingest._api.Urls.Single()).Authority}",
            "--Ingest:Address=127.0.0.1",
            "--urls=http://127.0.0.1:0",
            "--Logging:LogLevel:Default=Warning",
            .. settings,
        ]);
        await ingest._server.StartAsync();
        return ingest;
    }

    public string UrlOf(string name) => $"rtmp://127.0.0.1:{Port}/live/{name}";

    /// <summary>Waits until a worker has asked for a stream. It would receive an earlier broadcast only from the next key frame.</summary>
    public Task UntilPlayedAsync(TimeSpan within, int times = 1) =>
        Poll.UntilAsync(() => Volatile.Read(ref _plays) >= times, within, "a worker at the ingest");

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

    public async Task PushAsync(string name, IEnumerable<(uint DueMilliseconds, FlvTag Tag)> tags) =>
        Assert.True(await PushToAsync(UrlOf(name), tags));

    /// <summary>Pushes tags unchanged, each when it is due. ffmpeg only carries the bytes, so it repairs no fault.</summary>
    /// <returns>False if the server has closed the connection.</returns>
    public static async Task<bool> PushToAsync(string url, IEnumerable<(uint DueMilliseconds, FlvTag Tag)> tags)
    {
        var arguments = $"-v error -f data -i pipe:0 -map 0 -c copy -flush_packets 1 -f data {url}".Split(' ');
        using var process = Process.Start(new ProcessStartInfo("ffmpeg", arguments) { RedirectStandardInput = true })!;
        var (time, began) = (TimeProvider.System, TimeProvider.System.GetTimestamp());
        try
        {
            await using var input = process.StandardInput.BaseStream;
            await input.WriteAsync(FlvFiles.Header);
            foreach (var (due, tag) in tags)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(Math.Max(0, due - time.GetElapsedTime(began).TotalMilliseconds)), time);
                await input.WriteAsync(tag.ToBytes());
            }
        }
        catch (IOException)
        {
            return false;
        }

        await process.WaitForExitAsync();
        return process.ExitCode == 0;
    }

    /// <summary>Waits for an SRT caller, then sends it a file in real time.</summary>
    /// <returns>The port.</returns>
    public int ListenSrt(string ffmpeg, string source)
    {
        var port = FreePorts.Udp();
        _broadcasters.Add(
            Process.Start(
                ffmpeg,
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
        foreach (var process in _broadcasters)
        {
            if (!process.HasExited)
            {
                process.Kill(entireProcessTree: true);
            }

            await process.WaitForExitAsync();
            process.Dispose();
        }

        await _server.StopAsync();
        await _server.DisposeAsync();
        await _api.DisposeAsync();
    }
}
