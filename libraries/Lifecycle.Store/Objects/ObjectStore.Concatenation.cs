using System.Buffers;
using System.Collections.Concurrent;
using Amazon.S3;
using Amazon.S3.Model;

namespace Lifecycle.Store.Objects;

/// <summary>Joins objects into one. All parts but the last have the same size, which Cloudflare R2 requires.</summary>
public sealed partial class ObjectStore
{
    /// <summary>False once the store has refused UploadPartCopy.</summary>
    public bool CopiesParts { get; private set; } = true;

    /// <summary>
    /// Writes the sources, in order, as the parts of an upload. The store copies each part that lies within one source. The others pass
    /// through this process, two at a time.
    /// </summary>
    /// <exception cref="FileNotFoundException">A source is missing. A copy reports that as the store's 404.</exception>
    public Task ConcatenateAsync(string key, string uploadId, IReadOnlyList<ListedObject> sources, CancellationToken ct) =>
        ConcatenateAsync(key, uploadId, sources, PartBytesOf(sources.Sum(source => source.Bytes), 8 << 20), ct);

    /// <summary>The same, with parts of a given size.</summary>
    public async Task ConcatenateAsync(
        string key,
        string uploadId,
        IReadOnlyList<ListedObject> sources,
        int partBytes,
        CancellationToken ct
    )
    {
        var parts = SplitEqually(sources, partBytes);
        ConcurrentQueue<int> uncopied = [];
        ParallelOptions AtATime(int count) => new() { MaxDegreeOfParallelism = count, CancellationToken = ct };
        await Parallel.ForAsync(0, parts.Count, AtATime(8), async (index, each) =>
        {
            // S3 copies a range only from a source of more than 5 MiB.
            if (
                parts[index]
                    is not [({ Bytes: > Limits.S3MinimumPartBytes } or { Bytes: Limits.S3MinimumPartBytes, IsWhole: true }) and var range]
                || !await TryCopyPartAsync(key, uploadId, index + 1, range, each)
            )
            {
                uncopied.Enqueue(index);
            }
        });
        await Parallel.ForEachAsync(uncopied, AtATime(2), (index, each) => RelayPartAsync(key, uploadId, index + 1, parts[index], each));
    }

    /// <returns>The ranges of each part.</returns>
    private static List<List<ObjectRange>> SplitEqually(IReadOnlyList<ListedObject> sources, int partBytes)
    {
        List<List<ObjectRange>> parts = [];
        var room = 0;
        foreach (var source in sources)
        {
            for (var from = 0L; from < source.Bytes; )
            {
                if (room == 0)
                {
                    parts.Add([]);
                    room = partBytes;
                }

                var bytes = (int)Math.Min(room, source.Bytes - from);
                parts[^1].Add(new(source.Key, from, bytes, IsWhole: bytes == source.Bytes));
                from += bytes;
                room -= bytes;
            }
        }

        return parts;
    }

    private async Task<bool> TryCopyPartAsync(string key, string uploadId, int number, ObjectRange range, CancellationToken ct)
    {
        if (!CopiesParts)
        {
            return false;
        }

        try
        {
            await s3.CopyPartAsync(
                new CopyPartRequest
                {
                    SourceBucket = bucket.Name,
                    SourceKey = range.Key,
                    DestinationBucket = bucket.Name,
                    DestinationKey = key,
                    UploadId = uploadId,
                    PartNumber = number,
                    FirstByte = range.IsWhole ? null : range.From,
                    LastByte = range.IsWhole ? null : range.Last,
                },
                ct
            );
            return true;
        }
        catch (AmazonS3Exception exception) when (IsUnsupported(exception))
        {
            CopiesParts = false;
            return false;
        }
    }

    private async ValueTask RelayPartAsync(string key, string uploadId, int number, List<ObjectRange> ranges, CancellationToken ct)
    {
        var bytes = ranges.Sum(range => range.Bytes);
        var buffer = ArrayPool<byte>.Shared.Rent(bytes);
        using MemoryStream part = new(buffer, 0, bytes);
        foreach (var range in ranges)
        {
            await using var source = await OpenReadAsync(range.Key, range.From, range.Last, ct)
                ?? throw new FileNotFoundException($"The object store does not have {range.Key}.");
            await CopyAsync(source, part, ct);
        }

        if (part.Position != bytes)
        {
            throw new HttpIOException(HttpRequestError.ResponseEnded, $"A source of {key} ended too early.");
        }

        await PutPartAsync(key, uploadId, number, buffer, bytes, ct);
        ArrayPool<byte>.Shared.Return(buffer); // not after a failure, when a request may still read it
    }

    private readonly record struct ObjectRange(string Key, long From, int Bytes, bool IsWhole)
    {
        public long Last => From + Bytes - 1;
    }
}
