namespace Lifecycle.Contracts.Live;

/// <summary>What workers and playlists agree on about the parts of Low-Latency HLS.</summary>
public static class LowLatency
{
    /// <summary>The longest part of video: ten frames at 29.97 a second.</summary>
    public const double PartSeconds = 0.335;

    /// <summary>The longest part of any track. Audio can have one frame more.</summary>
    public const double PartTargetSeconds = 0.36;

    /// <summary>The shortest part that is neither independent nor the last of its segment: 85 % of the target.</summary>
    public const double MinPartSeconds = 0.85 * PartTargetSeconds;

    /// <summary>The newest parts that can be requested: about 20 s, and three times what a playlist lists.</summary>
    public const int ServedParts = 64;
}
