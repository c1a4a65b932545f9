using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Worker.Tests.Live;

namespace Worker.Tests.Captions;

/// <summary>A worker, and a loopback server with OpenAI's transcription protocol. Instead of speech, the server recognizes tones.</summary>
public sealed class TranscribingWorker(Servers servers) : IAsyncLifetime
{
    public const string Key = "key-of-the-test";

    private readonly WebApplication _server = LocalServer.Create();
    private WorkerProcess _worker = null!;

    public TestStore Store { get; private set; } = null!;

    /// <summary>Each runs in one of the next requests, and can replace its response.</summary>
    public ConcurrentQueue<Func<Task<IResult?>>> Script { get; } = [];

    /// <summary>The seconds of each piece that was transcribed.</summary>
    public ConcurrentQueue<double> Pieces { get; } = [];

    public async ValueTask InitializeAsync()
    {
        _server.MapPost("/v1/audio/transcriptions", TranscribeAsync);
        await _server.StartAsync(CancellationToken.None);
        Store = await servers.CreateStoreAsync(Ct);
        _worker = WorkerProcess.Start(
            Store,
            ("Transcription:Url", $"{_server.Urls.Single()}/v1"),
            ("Transcription:ApiKey", Key),
            ("Transcription:PieceSeconds", "4"),
            ("Worker:Slots", "2"),
            ("Worker:RetryDelaysSeconds:0", "1")
        );
    }

    public async ValueTask DisposeAsync()
    {
        await _worker.DisposeAsync();
        await _server.DisposeAsync();
        await Store.DisposeAsync();
    }

    private async Task<IResult> TranscribeAsync(HttpRequest request)
    {
        var form = await request.ReadFormAsync();
        if (Script.TryDequeue(out var step) && await step() is { } response)
        {
            return response;
        }

        using MemoryStream body = new();
        await form.Files["file"]!.CopyToAsync(body);
        var wav = body.ToArray();
        Assert.Equal(
            $"Bearer {Key} whisper-1 verbose_json en",
            $"{request.Headers.Authorization} {form["model"]} {form["response_format"]} {form["language"]}"
        );
        if (Pieces.IsEmpty)
        {
            Assert.Equal(
                ["pcm_s16le,16000,1"],
                await Tool.ProbeAsync(await Sources.WriteAsync(wav, "wav"), "a", "stream=codec_name,sample_rate,channels")
            );
        }

        var hundredths = MemoryMarshal.Cast<byte, short>(wav.AsSpan(44)).ToArray().Chunk(160).Select(each => each.Max() > 4000).ToList();
        Pieces.Enqueue(hundredths.Count / 100.0);
        var edges = Enumerable
            .Range(0, hundredths.Count + 1)
            .Where(i => hundredths.ElementAtOrDefault(i) != hundredths.ElementAtOrDefault(i - 1));
        var segments = edges
            .Chunk(2)
            .Select(
                (edge, id) =>
                    new
                    {
                        id,
                        start = edge[0] / 100.0,
                        end = edge[1] / 100.0,
                        text = " A <tone>",
                    }
            );
        return Results.Json(
            new
            {
                task = "transcribe",
                language = "english",
                segments,
            }
        );
    }
}
