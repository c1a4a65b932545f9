using System.Numerics;
using System.Security.Cryptography;
using System.Text;
using static System.Buffers.Binary.BinaryPrimitives;

namespace Storage.Node.Log.Frames;

public enum FrameKind : byte
{
    /// <summary>A chunk's bytes.</summary>
    Chunk = 1,

    /// <summary>Deletes the chunk with this id. It has no payload.</summary>
    Tombstone = 2,

    /// <summary>The acceptor's state for the chunk with this id.</summary>
    Acceptor = 3,
}

/// <summary>
/// A record of the log: this header, then the payload. Offsets, little endian: 0 magic, 4 kind, 5 flags (0), 6 length of the id, 7 version,
/// 8 length of the payload, 12 number of the superblock, 16 offset of the frame in it, 24 the superblock's salt, 32 durable before, 40 id,
/// 104 SHA-256 of the payload, 136 zero, 140 CRC-32C of the bytes before it.
/// </summary>
/// <param name="Offset">Of the header in the superblock. It is part of the header, so that bytes of a payload that look like a frame are
/// not read as one.</param>
/// <param name="DurableBefore">Everything below this offset had been through an fsync when the frame was written: an error there is damage.
/// An error in the last batch of a file can be a write that a crash interrupted.</param>
public sealed record Frame(FrameKind Kind, string Id, int Length, byte[] Sha256, long Offset, long DurableBefore)
{
    public const int HeaderBytes = 144;

    public const int MaxIdBytes = 64;

    /// <summary>A greater length in a header is damage.</summary>
    public const int MaxPayloadBytes = 4 << 20;

    public static ReadOnlySpan<byte> Magic => "VSF\u0001"u8;

    private const byte Version = 1;
    private const int IdAt = 40;
    private const int Sha256At = 104;
    private const int CrcAt = 140;

    public long PayloadAt => Offset + HeaderBytes;

    public long End => PayloadAt + Length;

    public int TotalBytes => HeaderBytes + Length;

    public bool Matches(ReadOnlySpan<byte> payload) => SHA256.HashData(payload).AsSpan().SequenceEqual(Sha256);

    public void Write(Span<byte> header, SuperblockIdentity superblock)
    {
        header[..HeaderBytes].Clear();
        Magic.CopyTo(header);
        header[4] = (byte)Kind;
        header[6] = (byte)Id.Length;
        header[7] = Version;
        WriteInt32LittleEndian(header[8..], Length);
        WriteUInt32LittleEndian(header[12..], superblock.Number);
        WriteInt64LittleEndian(header[16..], Offset);
        WriteUInt64LittleEndian(header[24..], superblock.Salt);
        WriteInt64LittleEndian(header[32..], DurableBefore);
        Encoding.ASCII.GetBytes(Id, header[IdAt..]);
        Sha256.CopyTo(header[Sha256At..]);
        WriteUInt32LittleEndian(header[CrcAt..], Crc(header[..CrcAt]));
    }

    /// <param name="superblock">The superblock that the header must name. A salt of 0 matches any, for a file whose own header is
    /// lost.</param>
    /// <returns><see langword="null"/> if no frame of this file begins here.</returns>
    public static Frame? Read(ReadOnlySpan<byte> header, long offset, SuperblockIdentity superblock)
    {
        if (
            header.Length < HeaderBytes
            || !header.StartsWith(Magic)
            || header[7] != Version
            || header[5] != 0
            || ReadUInt32LittleEndian(header[CrcAt..]) != Crc(header[..CrcAt])
            || ReadUInt32LittleEndian(header[12..]) != superblock.Number
            || ReadInt64LittleEndian(header[16..]) != offset
            || (superblock.Salt != 0 && SaltOf(header) != superblock.Salt)
        )
        {
            return null;
        }

        var (kind, idBytes, length) = ((FrameKind)header[4], header[6], ReadInt32LittleEndian(header[8..]));
        return Enum.IsDefined(kind) && idBytes is > 0 and <= MaxIdBytes && length is >= 0 and <= MaxPayloadBytes
            ? new(
                kind,
                Encoding.ASCII.GetString(header.Slice(IdAt, idBytes)),
                length,
                header.Slice(Sha256At, 32).ToArray(),
                offset,
                ReadInt64LittleEndian(header[32..])
            )
            : null;
    }

    public static ulong SaltOf(ReadOnlySpan<byte> header) => ReadUInt64LittleEndian(header[24..]);

    public static uint Crc(ReadOnlySpan<byte> bytes)
    {
        var crc = uint.MaxValue;
        for (; bytes.Length >= sizeof(ulong); bytes = bytes[sizeof(ulong)..])
        {
            crc = BitOperations.Crc32C(crc, ReadUInt64LittleEndian(bytes));
        }

        foreach (var rest in bytes)
        {
            crc = BitOperations.Crc32C(crc, rest);
        }

        return ~crc;
    }
}
