namespace VideoPlatform.Media.Boxes;

/// <summary>One coded frame.</summary>
/// <param name="Presentation">In the track's timescale.</param>
/// <param name="Duration">Distance to the next sample in decode order.</param>
/// <param name="IsSync">Whether decoding can start here.</param>
internal readonly record struct Sample(long Presentation, long Duration, bool IsSync, ReadOnlyMemory<byte> Data)
{
    /// <summary>How long before its presentation it was decoded in the file that it was read from.</summary>
    public int Composition { get; init; }

    public long Decode => Presentation - Composition;
}
