namespace Storage.Protocol;

/// <summary>Limits and constants of the V-Stack API.</summary>
public static class ChunkLimits
{
    /// <summary>Nominal size of a chunk in a manifest, in bytes.</summary>
    public const int ChunkBytes = 2 << 20;

    /// <summary>Largest body of a PUT to a node, in bytes. Larger ones get 413.</summary>
    public const int MaxBytes = ChunkBytes + 1024;

    /// <summary>Nominal duration of a chunk in a manifest.</summary>
    public const int ChunkSeconds = 10;

    public const int Replicas = 3;

    public const int DataShards = 3;

    public const int ParityShards = 2;

    public const int TotalShards = DataShards + ParityShards;

    /// <summary>Acceptors per chunk if there are enough nodes. One of the three can be unavailable.</summary>
    public const int Acceptors = 3;

    /// <summary>Chunks of videos with more views than this are replicated instead of erasure-coded.</summary>
    public const int PopularityThreshold = 1000;
}
