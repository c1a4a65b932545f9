using System.ComponentModel.DataAnnotations;

namespace Streaming.Api;

/// <summary>The settings under <c>Streaming</c>: limits for the resources that a replica uses.</summary>
public sealed class StreamingOptions
{
    public const string Section = "Streaming";

    /// <summary>Bytes of segments kept in memory.</summary>
    [Range(1L << 20, 1L << 40)]
    public long MemoryBytes { get; set; } = 256L << 20;

    /// <summary>Bytes of segments kept on disk after memory has no room for them; 0 keeps none.</summary>
    [Range(0L, 1L << 44)]
    public long DiskBytes { get; set; } = 2L << 30;

    /// <summary>The folder in which each process creates its own. The default is in the system's temporary folder.</summary>
    public string? DiskPath { get; set; }

    /// <summary>Videos whose playlists and segment lists are kept in memory.</summary>
    [Range(1, 1_000_000)]
    public int Videos { get; set; } = 1000;

    /// <summary>Objects that are read from the store concurrently. Others wait.</summary>
    [Range(1, 1000)]
    public int ConcurrentFetches { get; set; } = 32;

    /// <summary>Open client connections. Further ones are refused, and the gateway tries the next replica.</summary>
    [Range(1, 1_000_000)]
    public int Connections { get; set; } = 10_000;

    /// <summary>
    /// Seconds between two comparisons of all cached videos with the database. Limits the effect of a lost event: deletions are promised
    /// within 60 s everywhere, the gateway included.
    /// </summary>
    [Range(1, 15)]
    public int RecheckSeconds { get; set; } = 10;

    /// <summary>
    /// Seconds that a read of a growing playlist may take, before the last one is shown instead. A request waits for two reads at most,
    /// and the gateway gives up after 10 s.
    /// </summary>
    [Range(1, 30)]
    public int PlaylistReadSeconds { get; set; } = 2;

    /// <summary>Seconds that a request waits for a segment to be encoded. The gateway and hls.js give up after 10 s.</summary>
    [Range(1, 8)]
    public int SegmentWaitSeconds { get; set; } = 7;

    /// <summary>Requests that can wait for segments. One video gets at most half of them.</summary>
    [Range(2, 1_000_000)]
    public int WaitingRequests { get; set; } = 1000;
}
