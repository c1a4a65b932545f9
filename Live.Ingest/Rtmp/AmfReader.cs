using System.Text;

namespace Live.Ingest.Rtmp;

/// <summary>The type markers of Adobe's AMF 0 specification, 2.1.</summary>
internal enum AmfMarker : byte
{
    Number = 0,
    Boolean = 1,
    String = 2,
    Object = 3,
    Null = 5,
    Undefined = 6,
    Reference = 7,
    EcmaArray = 8,
    ObjectEnd = 9,
    StrictArray = 10,
    Date = 11,
    LongString = 12,
    Unsupported = 13,
    Xml = 15,
    TypedObject = 16,
}

/// <summary>Reads AMF 0 values as doubles, booleans, strings, dictionaries and lists. Values that no command needs are null.</summary>
internal ref struct AmfReader(ReadOnlySpan<byte> bytes)
{
    /// <summary>Bounds the recursion. The connect command of enhanced RTMP has two levels.</summary>
    public const int MaxDepth = 16;

    private ReadOnlySpan<byte> _rest = bytes;

    /// <returns>The next value. A value that is left out at the end is <see langword="null"/>.</returns>
    /// <exception cref="InvalidDataException">The value is malformed or nested too deeply.</exception>
    public object? Read() => _rest.IsEmpty ? null : ReadValue(0);

    private object? ReadValue(int depth) =>
        (AmfMarker)Take(1)[0] switch
        {
            _ when depth > MaxDepth => throw new InvalidDataException($"A command has more than {MaxDepth} levels of nesting."),
            AmfMarker.Number => BinaryPrimitives.ReadDoubleBigEndian(Take(8)),
            AmfMarker.Boolean => Take(1)[0] != 0,
            AmfMarker.String => Encoding.UTF8.GetString(Take(ReadUInt16())),
            AmfMarker.LongString or AmfMarker.Xml => Encoding.UTF8.GetString(Take(ReadUInt32())),
            AmfMarker.Object => ReadProperties(skippedBytes: 0, depth),
            AmfMarker.EcmaArray => ReadProperties(skippedBytes: 4, depth), // its count is only a hint
            AmfMarker.TypedObject => ReadProperties(skippedBytes: ReadUInt16(), depth),
            AmfMarker.StrictArray => ReadItems(depth),
            AmfMarker.Null or AmfMarker.Undefined or AmfMarker.Unsupported => null,
            AmfMarker.Reference => Skip(2),
            AmfMarker.Date => Skip(10),
            var marker => throw new InvalidDataException($"A command has a value of the unknown type {(int)marker}."),
        };

    private Dictionary<string, object?> ReadProperties(uint skippedBytes, int depth)
    {
        Skip(skippedBytes);
        Dictionary<string, object?> properties = [];
        while (_rest is not [0, 0, (byte)AmfMarker.ObjectEnd, ..])
        {
            properties[Encoding.UTF8.GetString(Take(ReadUInt16()))] = ReadValue(depth + 1);
        }

        Skip(3);
        return properties;
    }

    private List<object?> ReadItems(int depth)
    {
        List<object?> items = [];
        for (var count = ReadUInt32(); count > 0; count--)
        {
            items.Add(ReadValue(depth + 1));
        }

        return items;
    }

    private ushort ReadUInt16() => BinaryPrimitives.ReadUInt16BigEndian(Take(2));

    private uint ReadUInt32() => BinaryPrimitives.ReadUInt32BigEndian(Take(4));

    private object? Skip(uint count)
    {
        Take(count);
        return null;
    }

    private ReadOnlySpan<byte> Take(uint count)
    {
        var taken = count <= _rest.Length ? _rest[..(int)count] : throw new InvalidDataException("A command ends within a value.");
        _rest = _rest[taken.Length..];
        return taken;
    }
}
