namespace VideoPlatform.Media.Planning;

/// <summary>Compares a Matroska or WebM file to the size that it declares for itself (RFC 8794, 4 and 6.2; RFC 9559, 5.1).</summary>
internal static class MatroskaSize
{
    private const ulong Header = 0x1A45DFA3;
    private const ulong Segment = 0x18538067;

    /// <returns><see langword="true"/> also if no size is declared, as in a streamed file.</returns>
    public static async Task<bool> IsWholeAsync(string path, CancellationToken ct)
    {
        await using var file = File.OpenRead(path);
        var head = new byte[4096];
        var length = await file.ReadAtLeastAsync(head, head.Length, throwOnEndOfStream: false, ct);
        return Declared(head.AsSpan(0, length)) is not { } size || size <= file.Length;
    }

    private static long? Declared(ReadOnlySpan<byte> head)
    {
        var at = 0;
        while (Read(head, ref at, keepsMarker: true) is { } id && Read(head, ref at, keepsMarker: false) is { } size)
        {
            if (id == Segment)
            {
                return at + (long)size;
            }
            if (id != Header || size > (ulong)(head.Length - at))
            {
                return null;
            }
            at += (int)size;
        }
        return null;
    }

    /// <summary>Reads a number whose leading zero bits give its length.</summary>
    /// <returns><see langword="null"/> if the number is incomplete or unknown (all ones).</returns>
    private static ulong? Read(ReadOnlySpan<byte> bytes, ref int at, bool keepsMarker)
    {
        if (at >= bytes.Length || bytes[at] == 0)
        {
            return null;
        }
        var length = System.Numerics.BitOperations.LeadingZeroCount((uint)bytes[at]) - 23;
        if (at + length > bytes.Length)
        {
            return null;
        }
        ulong value = keepsMarker ? bytes[at] : (ulong)(bytes[at] & ((1 << (8 - length)) - 1));
        for (var i = 1; i < length; i++)
        {
            value = (value << 8) | bytes[at + i];
        }
        at += length;
        return !keepsMarker && value == (1UL << (7 * length)) - 1 ? null : value;
    }
}
