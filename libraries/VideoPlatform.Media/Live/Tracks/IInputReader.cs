namespace VideoPlatform.Media.Live.Tracks;

/// <summary>A broadcaster's message and its time.</summary>
/// <param name="At">Time of the broadcaster's clock in ticks of 1/90000 s. The clock can begin anywhere, and it can step.</param>
/// <param name="Bytes">Size as received.</param>
internal readonly record struct TimedMessage(Message Message, long At, int Bytes);

/// <summary>Reads a broadcaster's messages from the bytes of its connection.</summary>
internal interface IInputReader
{
    /// <summary>True if <see cref="TrackRule"/> supports the input's codecs, <see langword="null"/> while they are not known.</summary>
    bool? IsKnown => true;

    void Add(ReadOnlySpan<byte> bytes);

    /// <returns>The next message, or <see langword="null"/> if more bytes are needed.</returns>
    /// <exception cref="InvalidDataException">The bytes do not match the connection's protocol.</exception>
    TimedMessage? Next();

    /// <summary>Ends the input, and with it a frame that only the next bytes would have ended.</summary>
    void Complete() { }
}
