using Smart.Client.Mp4;

namespace Smart.Client.Playback;

/// <param name="Index">From 0.</param>
/// <param name="StartSeconds">Position in the video.</param>
public sealed record PlayedChunk(int Index, double StartSeconds, double DurationSeconds, Memory<byte> Bytes);

/// <summary>Receives chunks in order, one at a time. Owns their bytes.</summary>
public delegate ValueTask ChunkSink(PlayedChunk chunk, CancellationToken ct);

/// <summary>How far ahead of the viewer's position chunks are sent to the sink.</summary>
public readonly record struct Pace(double AheadSeconds)
{
    /// <summary>Real time, two seconds early, because a player needs the next frame before the last one ends.</summary>
    public static Pace RealTime { get; } = new(2);

    /// <summary>As fast as the nodes and the sink allow.</summary>
    public static Pace Unbounded { get; } = new(double.PositiveInfinity);

    public bool IsUnbounded => double.IsPositiveInfinity(AheadSeconds);
}

public static class ChunkSinks
{
    /// <summary>Discards the chunks, for playbacks that are only measured.</summary>
    public static ChunkSink Nowhere { get; } = static (_, _) => ValueTask.CompletedTask;

    /// <summary>Bytes per write. Small writes detect a stalled reader before the end of a chunk.</summary>
    private const int WriteBytes = 64 << 10;

    /// <summary>Writes one continuous stream.</summary>
    public static ChunkSink To(Stream stream) => To(stream, layout: null, start: 0, length: long.MaxValue);

    /// <summary>Writes a byte range of the stream, with an index if it has a layout. The first chunk can end before the range.</summary>
    public static ChunkSink To(Stream stream, StreamLayout? layout, long start, long length)
    {
        StreamJoiner joiner = new(layout);
        var end = start + length;
        return async (chunk, ct) =>
        {
            var at = layout?.StartOf(chunk.Index) ?? 0;
            foreach (var part in joiner.Join(chunk.Index, chunk.Bytes))
            {
                var (from, to) = ((int)Math.Clamp(start - at, 0, part.Length), (int)Math.Clamp(end - at, 0, part.Length));
                await WriteAsync(stream, part[from..to], ct);
                at += part.Length;
            }

            await stream.FlushAsync(ct);
        };
    }

    private static async ValueTask WriteAsync(Stream stream, ReadOnlyMemory<byte> bytes, CancellationToken ct)
    {
        for (var at = 0; at < bytes.Length; at += WriteBytes)
        {
            await stream.WriteAsync(bytes[at..Math.Min(bytes.Length, at + WriteBytes)], ct);
        }
    }
}
