using System.Collections.Concurrent;
using System.Net;

namespace Storage.Protocol.Chunks;

/// <summary>Uploads one chunk or fragment to one node.</summary>
internal sealed class ChunkPut(HttpClient http, TimeProvider time)
{
    /// <summary>Timeout of one PUT: 2 MiB at 1.7 Mbit/s. A hung node is hedged long before.</summary>
    private static readonly TimeSpan _longest = TimeSpan.FromSeconds(10);

    /// <returns>
    /// The node's URL once it holds the bytes durably, or <see langword="null"/> on cancellation or failure (with a reason in
    /// <paramref name="failures"/>). A cancelled PUT may still have stored them.
    /// </returns>
    public async Task<string?> PutAsync(
        string nodeUrl,
        string id,
        ReadOnlyMemory<byte> bytes,
        string checksum,
        ConcurrentQueue<string> failures,
        CancellationToken ct
    )
    {
        using CancellationTokenSource deadline = new(_longest, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(ct, deadline.Token);
        string failure;
        try
        {
            using var request = ChunkHttp.Put(NodeUrl.OfChunk(nodeUrl, id), bytes, checksum);
            using var response = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, either.Token);
            if (response.StatusCode is not (HttpStatusCode.Created or HttpStatusCode.OK))
            {
                failure = $"status {(int)response.StatusCode}";
            }
            else if (ChunkHttp.ChecksumOf(response) is { } held && held != checksum)
            {
                failure = "the id exists with other content"; // 200 means only that the id already existed
            }
            else
            {
                return nodeUrl;
            }
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested)
        {
            return null;
        }
        catch (OperationCanceledException)
        {
            failure = $"no answer within {_longest.TotalSeconds} s";
        }
        catch (Exception exception) when (exception is InvalidDataException or HttpRequestException or IOException)
        {
            failure = exception.Message;
        }

        failures.Enqueue($"{nodeUrl}: {failure}");
        return null;
    }
}
