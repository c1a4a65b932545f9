namespace VideoPlatform.Media.Live.Tracks;

internal abstract record Message
{
    private Message() { }

    /// <summary>Metadata of the input.</summary>
    internal sealed record Announcement(bool HasPicture) : Message;

    /// <summary>A codec that is not supported.</summary>
    internal sealed record Foreign(bool IsPicture, string Codec) : Message;

    /// <param name="Coding"><see langword="null"/> if the parameters are invalid.</param>
    internal sealed record PictureParameters(PictureCoding? Coding) : Message;

    /// <param name="Coding"><see langword="null"/> if a transport stream cannot carry the sound.</param>
    internal sealed record SoundParameters(SoundCoding? Coding) : Message;

    /// <param name="Offset">Ticks from decoding to presentation.</param>
    internal sealed record Picture(bool IsKey, long Offset, ReadOnlyMemory<byte> Data) : Message;

    /// <param name="Coding">Set if each frame states its coding, as in MP3 and in transport streams.</param>
    internal sealed record Sound(SoundCoding? Coding, ReadOnlyMemory<byte> Data) : Message;
}
