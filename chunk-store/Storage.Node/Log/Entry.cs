using Storage.Node.Log.Frames;
using Storage.Node.Log.Superblocks;

namespace Storage.Node.Log;

/// <summary>The position of the newest record of an id.</summary>
public sealed class Entry(Superblock superblock, Frame frame)
{
    private volatile bool _isCorrupt;

    public Superblock Superblock => superblock;

    public long Offset { get; } = frame.Offset;

    public long PayloadAt => Offset + Frame.HeaderBytes;

    /// <summary>Length of the payload in bytes.</summary>
    public int Length { get; } = frame.Length;

    public byte[] Sha256 { get; } = frame.Sha256;

    public string ChecksumHex => Convert.ToHexStringLower(Sha256);

    public int TotalBytes => Frame.HeaderBytes + Length;

    /// <summary>The XXH3 of the bytes when they last matched their SHA-256; 0 if it is unknown. It finds decay, not forgery.</summary>
    public ulong QuickChecksum { get; set; }

    /// <summary>Whether the bytes differed from the stored ones when last read. A new PUT replaces the record.</summary>
    public bool IsCorrupt
    {
        get => _isCorrupt;
        set => _isCorrupt = value;
    }
}
