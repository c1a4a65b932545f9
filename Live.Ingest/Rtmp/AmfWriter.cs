using System.Text;

namespace Live.Ingest.Rtmp;

/// <summary>Writes the AMF 0 values of commands: null, doubles, short strings, and dictionaries and lists of them.</summary>
internal static class AmfWriter
{
    public static byte[] Write(params ReadOnlySpan<object?> values)
    {
        ArrayBufferWriter<byte> output = new();
        foreach (var value in values)
        {
            WriteValue(output, value);
        }

        return output.WrittenSpan.ToArray();
    }

    private static void WriteValue(ArrayBufferWriter<byte> output, object? value)
    {
        switch (value)
        {
            case null:
                output.Write([(byte)AmfMarker.Null]);
                break;
            case double number:
                output.Write([(byte)AmfMarker.Number]);
                BinaryPrimitives.WriteDoubleBigEndian(output.GetSpan(sizeof(double)), number);
                output.Advance(sizeof(double));
                break;
            case string text:
                output.Write([(byte)AmfMarker.String]);
                WriteText(output, text);
                break;
            case Dictionary<string, object?> properties:
                output.Write([(byte)AmfMarker.Object]);
                foreach (var (name, property) in properties)
                {
                    WriteText(output, name);
                    WriteValue(output, property);
                }

                output.Write<byte>([0, 0, (byte)AmfMarker.ObjectEnd]);
                break;
            case List<object?> items:
                output.Write([(byte)AmfMarker.StrictArray]);
                BinaryPrimitives.WriteInt32BigEndian(output.GetSpan(sizeof(int)), items.Count);
                output.Advance(sizeof(int));
                items.ForEach(item => WriteValue(output, item));
                break;
            default:
                throw new ArgumentException($"{value.GetType()} cannot be written as AMF.", nameof(value));
        }
    }

    private static void WriteText(ArrayBufferWriter<byte> output, string text)
    {
        BinaryPrimitives.WriteUInt16BigEndian(output.GetSpan(sizeof(ushort)), checked((ushort)Encoding.UTF8.GetByteCount(text)));
        output.Advance(sizeof(ushort));
        Encoding.UTF8.GetBytes(text, output);
    }
}
