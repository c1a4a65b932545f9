using System.Runtime.InteropServices;
using System.Security.Cryptography;
using static System.Buffers.Binary.BinaryPrimitives;

namespace Storage.Node.Log.Frames;

/// <summary>Distinguishes a superblock's frames from other bytes.</summary>
/// <param name="Number">Counts from 1. A frame in a higher superblock is newer.</param>
/// <param name="Salt">Random and secret, so that a client cannot store bytes that pass for frames of this file.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct SuperblockIdentity(uint Number, ulong Salt)
{
    public static SuperblockIdentity Draw(uint number) =>
        new(number, ReadUInt64LittleEndian(RandomNumberGenerator.GetBytes(sizeof(ulong))) | 1);
}

/// <summary>The end of a superblock that failed. Records refused after it stay refused, even if their bytes reached the disk.</summary>
[StructLayout(LayoutKind.Auto)]
public readonly record struct Fence(uint Superblock, long End);

/// <summary>
/// The first bytes of a superblock file. Offsets: 0 magic, 4 version, 8 number, 12 and 24 the fence, 16 salt, 32 zero, 60 CRC-32C.
/// </summary>
/// <param name="Fence">The fence of the superblock that failed before this one; default if none did.</param>
public sealed record SuperblockHeader(SuperblockIdentity Identity, Fence Fence)
{
    public const int Bytes = 64;

    private const int CrcAt = 60;

    private static ReadOnlySpan<byte> Magic => "VSSB\u0001"u8;

    public byte[] ToBytes()
    {
        var bytes = new byte[Bytes];
        Magic.CopyTo(bytes);
        WriteUInt32LittleEndian(bytes.AsSpan(8), Identity.Number);
        WriteUInt32LittleEndian(bytes.AsSpan(12), Fence.Superblock);
        WriteUInt64LittleEndian(bytes.AsSpan(16), Identity.Salt);
        WriteInt64LittleEndian(bytes.AsSpan(24), Fence.End);
        WriteUInt32LittleEndian(bytes.AsSpan(CrcAt), Frame.Crc(bytes.AsSpan(0, CrcAt)));
        return bytes;
    }

    /// <returns><see langword="null"/> if it is damaged or was never completed.</returns>
    public static SuperblockHeader? Read(ReadOnlySpan<byte> bytes, uint number) =>
        bytes.Length >= Bytes
        && bytes.StartsWith(Magic)
        && ReadUInt32LittleEndian(bytes[CrcAt..]) == Frame.Crc(bytes[..CrcAt])
        && ReadUInt32LittleEndian(bytes[8..]) == number
            ? new(
                new(number, ReadUInt64LittleEndian(bytes[16..])),
                new(ReadUInt32LittleEndian(bytes[12..]), ReadInt64LittleEndian(bytes[24..]))
            )
            : null;
}
