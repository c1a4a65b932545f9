using System.Security.Cryptography;

namespace Processing.Worker.Transcoding;

/// <summary>
/// Computes the SHA-256 of a source if its upload did not. Chunks do, so that playback does not wait for it. If each has only a range of
/// the source, it hashes that and passes the state on (ADR 47). Otherwise the last one hashes everything.
/// </summary>
public sealed class SourceDigest(SourceDigests digests, TimeProvider time)
{
    private const int BufferBytes = 64 << 10;

    private static readonly TimeSpan _poll = TimeSpan.FromMilliseconds(200);

    /// <summary>Hashes the source if no chunk will read it.</summary>
    public Task AfterPlanAsync(ClaimedTask task, MediaPlan plan, SourceFile source, CancellationToken ct) =>
        IsReadByChunks(plan) ? Task.CompletedTask : HashWholeAsync(task, source, ct);

    /// <param name="encoding">The chunk's own work. Earlier chunks are waited for only while it lasts.</param>
    public Task BesideChunkAsync(ClaimedTask task, MediaPlan plan, int index, SourceFile source, Task encoding, CancellationToken ct)
    {
        var isLast = index == plan.Chunks.Count - 1;
        if (plan.Layout?.Chunks?[index] is not { } range)
        {
            return isLast && IsReadByChunks(plan) ? HashWholeAsync(task, source, ct) : Task.CompletedTask;
        }

        // A viewer waits for the opening, and later chunks read the same bytes again.
        var isOpening = plan.Chunks.Skip(index + 1).Any(later => later.FirstSegment == 0);
        var end = isLast ? source.Bytes : range.End / ResumableSha256.BlockBytes * ResumableSha256.BlockBytes;
        return isOpening ? Task.CompletedTask : HashRangeAsync(task, source, range with { End = end }, encoding, ct);
    }

    private static bool IsReadByChunks(MediaPlan plan) => plan is { Normalized: null, Chunks.Count: > 0 };

    private async Task HashWholeAsync(ClaimedTask task, SourceFile source, CancellationToken ct)
    {
        if (await digests.IsMissingAsync(task, ct))
        {
            await source.FetchAllAsync(ct);
            await using var file = Open(source, BufferBytes);
            await digests.CompleteAsync(task, await SHA256.HashDataAsync(file, ct), ct);
        }
    }

    private async Task HashRangeAsync(ClaimedTask task, SourceFile source, ChunkExtent range, Task encoding, CancellationToken ct)
    {
        if (!await digests.IsMissingAsync(task, ct))
        {
            return;
        }

        var progress = await digests.ProgressAsync(task.JobId, ct);
        while ((progress?.Bytes ?? 0) < range.Start && !encoding.IsCompleted)
        {
            await Task.WhenAny(encoding, Task.Delay(_poll, time, ct));
            progress = await digests.ProgressAsync(task.JobId, ct);
        }

        var (start, state) = progress ?? new(0, ResumableSha256.NewState());
        if (start >= range.End || encoding.IsFaulted)
        {
            return;
        }

        await source.FetchAsync([(start, range.End)], ct); // includes what a slow or dead worker has left out
        await AppendAsync(state, source, start, range.End, ct);
        await (range.End == source.Bytes ? digests.CompleteAsync(task, state, ct) : digests.AdvanceAsync(task, new(range.End, state), ct));
    }

    private static async Task AppendAsync(byte[] state, SourceFile source, long start, long end, CancellationToken ct)
    {
        await using var file = Open(source, bufferBytes: 0);
        var buffer = new byte[BufferBytes];
        for (file.Position = start; file.Position < end; )
        {
            var part = buffer.AsMemory(0, (int)Math.Min(BufferBytes, end - file.Position));
            await file.ReadExactlyAsync(part, ct);
            if (file.Position == source.Bytes)
            {
                ResumableSha256.Finish(state, part.Span, source.Bytes);
            }
            else
            {
                ResumableSha256.Append(state, part.Span);
            }
        }
    }

    private static FileStream Open(SourceFile source, int bufferBytes) =>
        new(source.Path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite, bufferBytes, FileOptions.Asynchronous);
}
