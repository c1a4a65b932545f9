using System.ComponentModel.DataAnnotations;

namespace Streaming.Api.Live;

/// <summary>The settings under <c>Streaming:Live</c>: which live streams a replica keeps in memory, and gateways cache.</summary>
public sealed class LiveOptions
{
    public const string Section = StreamingOptions.Section + ":Live";

    /// <summary>Maximum number of streams.</summary>
    [Range(1, 100_000)]
    public int Streams { get; set; } = 500;

    /// <summary>The approximate size of all their windows and playlists, in bytes.</summary>
    [Range(1L << 16, 1L << 36)]
    public long Bytes { get; set; } = 256L << 20;

    /// <summary>Seconds without a request after which a stream is dropped.</summary>
    [Range(1, 3600)]
    public int IdleSeconds { get; set; } = 60;

    /// <summary>Polls of a public stream that reach this replica in a second, from which gateways may cache its playlists.</summary>
    [Range(1, 1_000_000)]
    public int PopularPollsPerSecond { get; set; } = 100;
}
