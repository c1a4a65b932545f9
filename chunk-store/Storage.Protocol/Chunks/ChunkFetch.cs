using System.Collections.Concurrent;
using System.Net;

namespace Storage.Protocol.Chunks;

/// <summary>A chunk or fragment to read. Nodes treat both the same.</summary>
internal sealed record Wanted(string NodeUrl, string Id, int SizeBytes, string Checksum);

/// <summary>Downloads one object from one node and verifies it. Reads at most one byte more than the declared size.</summary>
internal sealed class ChunkFetch(HttpClient http, TimeProvider time, Action<TransferSample>? observe)
{
    /// <summary>A node that sends no byte for this long counts as hung.</summary>
    private static readonly TimeSpan _stalledAfter = TimeSpan.FromSeconds(2);

    /// <summary>Timeout of one GET, even if bytes keep arriving: 2 MiB at 0.6 Mbit/s.</summary>
    private static readonly TimeSpan _longest = TimeSpan.FromSeconds(30);

    /// <returns>The bytes, or <see langword="null"/> on cancellation or failure (with a reason in <paramref name="failures"/>).</returns>
    public async Task<byte[]?> GetAsync(Wanted wanted, RecentDurations recent, ConcurrentQueue<string> failures, CancellationToken ct)
    {
        Progress progress = new(time.GetTimestamp());
        using CancellationTokenSource stalled = new(_stalledAfter, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(ct, stalled.Token);
        string failure;
        try
        {
            var bytes = await ReadAsync(wanted, progress, stalled, either.Token);
            recent.Add(time.GetElapsedTime(progress.Started));
            observe?.Invoke(new(wanted.NodeUrl, time.GetElapsedTime(progress.Started), progress.Bytes, true));
            return bytes;
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested)
        {
            // Another node was faster, or the caller gave up. This is not the node's failure, so it is not reported.
            recent.AddCutShort(time.GetElapsedTime(progress.Started));
            return null;
        }
        catch (OperationCanceledException)
        {
            failure = $"no data for {_stalledAfter.TotalSeconds} s";
        }
        catch (Exception exception) when (exception is InvalidDataException or HttpRequestException or IOException)
        {
            failure = exception.Message;
        }

        failures.Enqueue($"{wanted.NodeUrl}: {failure}");
        observe?.Invoke(new(wanted.NodeUrl, time.GetElapsedTime(progress.Started), progress.Bytes, false));
        return null;
    }

    private async Task<byte[]> ReadAsync(Wanted wanted, Progress progress, CancellationTokenSource stalled, CancellationToken ct)
    {
        using HttpRequestMessage request = new(HttpMethod.Get, NodeUrl.OfChunk(wanted.NodeUrl, wanted.Id));
        using var response = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, ct);
        if (response.StatusCode != HttpStatusCode.OK)
        {
            throw new InvalidDataException($"status {(int)response.StatusCode}");
        }

        if (response.Content.Headers.ContentLength is { } length && length != wanted.SizeBytes)
        {
            throw new InvalidDataException($"{length} bytes instead of {wanted.SizeBytes}");
        }

        await using var body = await response.Content.ReadAsStreamAsync(ct);
        var bytes = GC.AllocateUninitializedArray<byte>(wanted.SizeBytes);
        while (progress.Bytes < bytes.Length)
        {
            var read = await body.ReadAsync(bytes.AsMemory(progress.Bytes), ct);
            progress.Bytes += read;
            if (read == 0 || time.GetElapsedTime(progress.Started) > _longest)
            {
                var reason = read == 0 ? "the connection was closed" : "the request timed out";
                throw new InvalidDataException($"{progress.Bytes} bytes of {wanted.SizeBytes}, then {reason}");
            }

            stalled.CancelAfter(_stalledAfter);
        }

        if (await body.ReadAsync(new byte[1], ct) > 0)
        {
            throw new InvalidDataException($"more than {wanted.SizeBytes} bytes");
        }

        return Checksum.HexOf(bytes) == wanted.Checksum ? bytes : throw new InvalidDataException("wrong checksum");
    }

    private sealed class Progress(long started)
    {
        public long Started => started;

        public int Bytes { get; set; }
    }
}
