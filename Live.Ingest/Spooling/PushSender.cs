using Lifecycle.Contracts.Live;
using VideoPlatform.ServiceDefaults;

namespace Live.Ingest.Spooling;

/// <summary>
/// Sends a push's pieces to Live.Api in order, and deletes each when it is acknowledged. Reports are sent apart from them, so that they
/// continue while the object store is unavailable.
/// </summary>
internal sealed partial class PushSender(IOptions<IngestOptions> options, TimeProvider time, ILogger<PushSender> logger) : IDisposable
{
    /// <summary>In a row, so for a minute. A bad sector must not hold up the later pieces for ever. Its gap becomes a warning.</summary>
    private const int MaxFailedReads = 60;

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
        var wasMissing = false;
        while (await push.Pieces.WaitToReadAsync(ct) && push.Pieces.TryPeek(out var piece))
        {
            for (int attempt = 0, failedReads = 0; ; attempt++)
            {
                if (await SendAsync(push, piece, ct) is not { } failure)
                {
                    wasMissing = false;
                    break;
                }

                // If the whole folder was deleted, each of its pieces must not take another minute.
                failedReads = failure.IsUnreadable ? failedReads + 1 : 0;
                if (failedReads > MaxFailedReads || (wasMissing && failure.IsMissing))
                {
                    Log.GivenUp(logger, push.Ticket.Id, piece.Index, piece.Start, failure.Reason);
                    wasMissing = failure.IsMissing;
                    break;
                }

                wasMissing = false;
                Log.Waiting(logger, attempt % 60 == 0 ? LogLevel.Warning : LogLevel.Debug, push.Ticket.Id, failure.Reason);
                await Task.Delay(_interval, time, ct);
            }

            push.Pieces.TryRead(out _);
            push.Release(piece);
        }
    }

    /// <returns>Why the piece must be sent again, if so.</returns>
    private async Task<Failure?> SendAsync(SpooledPush push, SpoolPiece piece, CancellationToken ct)
    {
        await _sending.WaitAsync(ct);
        var buffer = ArrayPool<byte>.Shared.Rent(piece.Bytes);
        var wasRead = false;
        try
        {
            var (bytes, milliseconds) = PieceFormat.ToFlv(buffer.AsSpan(0, piece.Read(buffer)));
            wasRead = true;
            if (bytes == 0)
            {
                Log.GivenUp(logger, push.Ticket.Id, piece.Index, piece.Start, "Its file has no complete tag.");
                return null;
            }

            using ByteArrayContent content = new(buffer, 0, bytes);
            var route = $"pieces?index={piece.Index}&start={piece.Start}&end={piece.Start + milliseconds}";
            using var response = await PostAsync(push, route, content, ct);
            response.EnsureSuccessStatusCode();
            return null;
        }
        catch (Exception exception) when (exception.IsFailedCall() || SpoolPiece.IsDiskFault(exception))
        {
            ct.ThrowIfCancellationRequested();
            return new(push.ReasonOf(exception), !wasRead, exception is FileNotFoundException or DirectoryNotFoundException);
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

    private sealed record Failure(string Reason, bool IsUnreadable, bool IsMissing);

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Error, "Push {PushId}: piece {Index} at {StartMilliseconds} ms is unreadable, and is given up: {Reason}")]
        public static partial void GivenUp(ILogger logger, Guid pushId, int index, long startMilliseconds, string reason);

        [LoggerMessage(LogLevel.Warning, "Push {PushId}: {Pieces} pieces are deleted, because their stream was removed or is closed")]
        public static partial void Discarded(ILogger logger, Guid pushId, int pieces);

        [LoggerMessage(LogLevel.Error, "Push {PushId}: sending has failed, and continues only when the ingest restarts: {Reason}")]
        public static partial void Failed(ILogger logger, Guid pushId, string reason);

        [LoggerMessage("Push {PushId}: a piece could not be stored, and stays in the spool for a retry: {Reason}")]
        public static partial void Waiting(ILogger logger, LogLevel level, Guid pushId, string reason);
    }
}
