using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Text;

namespace VideoPlatform.Media.Boxes;

/// <summary>One ISO BMFF box (ISO/IEC 14496-12): 32-bit size, four-character type, optional 64-bit size, content.</summary>
/// <param name="Body">Everything after the header.</param>
/// <param name="Offset">Offset of the header in the enumerated memory.</param>
/// <param name="Length">Length of header and body.</param>
internal readonly record struct Box(string Type, ReadOnlyMemory<byte> Body, int Offset, int Length)
{
    public int HeaderLength => Length - Body.Length;

    /// <summary>Returns the kind of track that the body of an <c>hdlr</c> names, such as <c>vide</c> or <c>soun</c>.</summary>
    /// <returns><see langword="null"/> if the body is missing or too short.</returns>
    public static string? HandlerType(ReadOnlyMemory<byte>? handler) =>
        handler is { Length: >= 12 } body ? Encoding.Latin1.GetString(body.Span.Slice(8, 4)) : null;

    public static byte[] Write(string type, ReadOnlySpan<byte> body) => [.. Header(type, body.Length), .. body];

    public static byte[] Header(string type, int bodyLength) => [.. Fields((uint)bodyLength + 8), .. Encoding.ASCII.GetBytes(type)];

    public static byte[] Fields(params ReadOnlySpan<uint> values)
    {
        var bytes = new byte[4 * values.Length];
        for (var i = 0; i < values.Length; i++)
        {
            BinaryPrimitives.WriteUInt32BigEndian(bytes.AsSpan(4 * i), values[i]);
        }
        return bytes;
    }

    /// <summary>Enumerates the boxes of one level.</summary>
    /// <exception cref="InvalidDataException">A box does not fit into the content.</exception>
    public static IEnumerable<Box> Enumerate(ReadOnlyMemory<byte> content)
    {
        var offset = 0;
        while (offset < content.Length)
        {
            var header = BoxHeader.Parse(content.Span[offset..], content.Length - offset);
            if (header.Length > content.Length - offset)
            {
                throw new InvalidDataException($"Box {header.Type} of {header.Length} bytes exceeds its parent.");
            }
            var length = (int)header.Length;
            yield return new Box(header.Type, content.Slice(offset + header.HeaderLength, length - header.HeaderLength), offset, length);
            offset += length;
        }
    }

    /// <summary>Finds the first box at a path such as <c>moov/trak/mdia</c>.</summary>
    /// <exception cref="InvalidDataException">There is no such box, or one that does not fit into its parent.</exception>
    public static Box Find(ReadOnlyMemory<byte> content, string path) =>
        TryFind(content, path) ?? throw new InvalidDataException($"Box {path} is missing.");

    /// <inheritdoc cref="Find"/>
    /// <returns>The box, or <see langword="null"/> if there is none.</returns>
    public static Box? TryFind(ReadOnlyMemory<byte> content, string path)
    {
        Box? found = null;
        foreach (var type in path.Split('/'))
        {
            found = Enumerate(found?.Body ?? content).Cast<Box?>().FirstOrDefault(box => box!.Value.Type == type);
            if (found is null)
            {
                return null;
            }
        }
        return found;
    }
}

/// <summary>Type and extent of a box, without its content.</summary>
internal readonly record struct BoxHeader(string Type, long Length, int HeaderLength)
{
    public const int MaxLength = 16;

    /// <summary>
    /// Reads the headers of a file's top-level boxes, up to the first malformed one. Only the last box can be longer than the file.
    /// </summary>
    public static async IAsyncEnumerable<(long Offset, BoxHeader Box)> ReadAsync(Stream file, [EnumeratorCancellation] CancellationToken ct)
    {
        var bytes = new byte[MaxLength];
        for (var offset = 0L; offset + 8 <= file.Length; )
        {
            file.Position = offset;
            var read = await file.ReadAtLeastAsync(bytes, bytes.Length, throwOnEndOfStream: false, ct);
            var left = file.Length - offset;
            BoxHeader box;
            try
            {
                box = Parse(bytes.AsSpan(0, read), left);
            }
            catch (InvalidDataException)
            {
                yield break;
            }

            yield return (offset, box);
            if (box.Length > left) // a 64-bit size could make the next offset overflow
            {
                yield break;
            }
            offset += box.Length;
        }
    }

    /// <param name="bytes">At least 8 bytes, and 16 if there are as many.</param>
    /// <param name="available">Bytes from the header to the end, which is the length of a box of size 0.</param>
    public static BoxHeader Parse(ReadOnlySpan<byte> bytes, long available)
    {
        if (bytes.Length < 8)
        {
            throw new InvalidDataException("A box header is truncated.");
        }
        var type = Encoding.Latin1.GetString(bytes.Slice(4, 4));
        long length = BinaryPrimitives.ReadUInt32BigEndian(bytes);
        var headerLength = 8;
        if (length == 1)
        {
            if (bytes.Length < MaxLength)
            {
                throw new InvalidDataException("A box header is truncated.");
            }
            length = BinaryPrimitives.ReadInt64BigEndian(bytes[8..]);
            headerLength = MaxLength;
        }
        else if (length == 0)
        {
            length = available;
        }

        return length < headerLength
            ? throw new InvalidDataException($"Box {type} declares an invalid size of {length} bytes.")
            : new BoxHeader(type, length, headerLength);
    }
}
