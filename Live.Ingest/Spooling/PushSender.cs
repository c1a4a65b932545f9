using Lifecycle.Contracts.Live;
using VideoPlatform.ServiceDefaults;

namespace Live.Ingest.Spooling;

/// <summary>
/// Sends a push's pieces to Live.Api in order, and deletes each when it is acknowledged. Reports are sent apart from them, so that they
/// continue while the object store is unavailable.
/// </summary>
internal sealed partial class PushSender(IOptions<IngestOptions> options, TimeProvider time, ILogger<PushSender> logger) : IDisposable
{
    private static readonly TimeSpan _interval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan _reportWithin = TimeSpan.FromSeconds(10);

    /// <summary>Bounds the memory for pieces, here and in Live.Api.</summary>
    private readonly SemaphoreSlim _sending = new(8);
    private readonly HttpClient _http = LiveApiClient.Create(options.Value, IngestCredential.Pushes, TimeSpan.FromSeconds(30));

    /// <summary>Returns when the push has ended, and Live.Api has all of it or wants no more.</summary>
    public async Task RunAsync(SpooledPush push, CancellationToken ct)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(ct);
        var sending = SendPiecesAsync(push, stop.Token);
        try
        {
            for (PushVerdict? verdict = null; ; )
            {
                // The end applies a second late, because frames from before it can still be on their way.
                if (verdict == PushVerdict.End)
                {
                    push.Verdict = PushVerdict.End;
                    push.Dispose();
                }

                var isFinished = sending.IsCompletedSuccessfully;
                push.Sync();
                verdict = await ReportAsync(push, isFinished, ct);
                if (!isFinished && verdict is PushVerdict.Move or PushVerdict.Discard)
                {
                    push.Verdict = verdict.Value;
                }

                if (verdict == PushVerdict.Discard)
                {
                    break;
                }

                var pause = Task.Delay(_interval, time, ct);
                await await Task.WhenAny(pause, isFinished ? pause : sending);
            }
        }
        catch (Exception exception) when (!ct.IsCancellationRequested) // nothing awaits this task before the ingest stops
        {
            Log.Failed(logger, push.Ticket.Id, push.ReasonOf(exception));
            throw;
        }
        finally
        {
            await Task.WhenAll(stop.CancelAsync(), sending).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        if (push.Pieces.Count > 0)
        {
            Log.Discarded(logger, push.Ticket.Id, push.Pieces.Count);
        }

        push.Delete();
    }

    public void Dispose()
    {
        _http.Dispose();
        _sending.Dispose();
    }

    private async Task SendPiecesAsync(SpooledPush push, CancellationToken ct)
    {
        while (await push.Pieces.WaitToReadAsync(ct) && push.Pieces.TryPeek(out var piece))
        {
            for (var attempt = 0; await SendAsync(push, piece, skipsUnreadable: attempt > 60, ct) is { } failure; attempt++)
            {
                Log.Waiting(logger, attempt % 60 == 0 ? LogLevel.Warning : LogLevel.Debug, push.Ticket.Id, failure);
                await Task.Delay(_interval, time, ct);
            }

            push.Pieces.TryRead(out _);
            push.Release(piece);
        }
    }

    /// <param name="skipsUnreadable">A bad sector must not hold up the later pieces for ever. Its gap becomes a warning.</param>
    /// <returns>Why the piece must be sent again, if so.</returns>
    private async Task<string?> SendAsync(SpooledPush push, SpoolPiece piece, bool skipsUnreadable, CancellationToken ct)
    {
        await _sending.WaitAsync(ct);
        var buffer = ArrayPool<byte>.Shared.Rent(piece.Bytes);
        try
        {
            if (PieceFormat.ToFlv(buffer.AsSpan(0, piece.Read(buffer))) is (> 0 and var bytes, var milliseconds))
            {
                using ByteArrayContent content = new(buffer, 0, bytes);
                var route = $"pieces?index={piece.Index}&start={piece.Start}&end={piece.Start + milliseconds}";
                using var response = await PostAsync(push, route, content, ct);
                response.EnsureSuccessStatusCode();
            }

            return null;
        }
        catch (Exception exception) when (exception.IsFailedCall() || SpoolPiece.IsDiskFault(exception))
        {
            ct.ThrowIfCancellationRequested();
            return skipsUnreadable && SpoolPiece.IsDiskFault(exception) ? null : push.ReasonOf(exception);
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
            _sending.Release();
        }
    }

    /// <returns>The verdict, or <see langword="null"/> if Live.Api is unavailable.</returns>
    private async Task<PushVerdict?> ReportAsync(SpooledPush push, bool isFinished, CancellationToken ct)
    {
        using var within = CancellationTokenSource.CreateLinkedTokenSource(ct);
        within.CancelAfter(_reportWithin);
        try
        {
            using var report = JsonContent.Create(push.Report(isFinished), PushJson.Default.PushReport);
            using var response = await PostAsync(push, "report", report, within.Token);
            return await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync(PushJson.Default.PushVerdict, within.Token);
        }
        catch (Exception exception) when (exception.IsFailedCall())
        {
            ct.ThrowIfCancellationRequested();
            return null;
        }
    }

    private Task<HttpResponseMessage> PostAsync(SpooledPush push, string route, HttpContent content, CancellationToken ct)
    {
        content.Headers.Add(PushTicket.Header, push.Ticket.ToString());
        return _http.PostAsync($"pushes/{route}", content, ct);
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "Push {PushId}: {Pieces} pieces are deleted, because their stream was removed or is closed")]
        public static partial void Discarded(ILogger logger, Guid pushId, int pieces);

        [LoggerMessage(LogLevel.Error, "Push {PushId}: sending has failed, and continues only when the ingest restarts: {Reason}")]
        public static partial void Failed(ILogger logger, Guid pushId, string reason);

        [LoggerMessage("Push {PushId}: a piece could not be stored, and stays in the spool for a retry: {Reason}")]
        public static partial void Waiting(ILogger logger, LogLevel level, Guid pushId, string reason);
    }
}
