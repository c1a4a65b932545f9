using System.Buffers.Binary;
using VideoPlatform.Media.Boxes;

namespace VideoPlatform.Media.Planning;

/// <summary>
/// Checks the entry counts of an MP4's tables (ISO/IEC 14496-12, 8.6 to 8.8) against the bytes that exist. Demuxers allocate memory
/// according to these counts: three tables of 40 million entries in a file of 6 kB took 2.8 GB.
/// </summary>
internal static class SampleTableCheck
{
    /// <summary>Maximum number of PCM samples per byte of compressed sound. Old QuickTime files count PCM samples.</summary>
    private const long MaxSoundSamplesPerByte = 2048;

    /// <summary>Real tables are within five boxes. Thousands of levels would overflow the stack, and that ends the process.</summary>
    private const int MaxDepth = 16;

    /// <summary>Size of an entry, for tables that have nothing but entries after the count.</summary>
    private static readonly Dictionary<string, int> _entryBytes = new()
    {
        ["stts"] = 8,
        ["ctts"] = 8,
        ["stsc"] = 12,
        ["stco"] = 4,
        ["co64"] = 8,
        ["stss"] = 4,
        ["stps"] = 4,
        ["elst"] = 12,
        ["cslg"] = 0,
        ["dref"] = 12,
        ["stsd"] = 16,
    };

    /// <param name="content">A <c>moov</c> or <c>moof</c>, including its header.</param>
    /// <exception cref="MediaUnusableException">A table cannot fit into the file, boxes nest too deeply, or it is encrypted.</exception>
    public static void Run(ReadOnlyMemory<byte> content, long fileBytes)
    {
        try
        {
            Check(Box.Enumerate(content), fileBytes, isSound: false, depth: 0);
        }
        catch (InvalidDataException)
        {
            // The boxes are malformed. The demuxer, in its sandbox, decides whether the file is readable.
        }
    }

    private static void Check(IEnumerable<Box> boxes, long fileBytes, bool isSound, int depth)
    {
        if (depth > MaxDepth)
        {
            throw new MediaUnusableException($"The file is damaged: its index has more than {MaxDepth} levels of boxes.");
        }
        foreach (var box in boxes)
        {
            var body = box.Body.Span;
            switch (box.Type)
            {
                case "moov" or "trak" or "minf" or "stbl" or "edts" or "moof" or "traf" or "mvex" or "dinf":
                    Check(Box.Enumerate(box.Body), fileBytes, isSound, depth + 1);
                    break;
                case "mdia":
                    Check(Box.Enumerate(box.Body), fileBytes, Box.HandlerType(Box.TryFind(box.Body, "hdlr")?.Body) == "soun", depth + 1);
                    break;
                case "stsd"
                    when body.Length >= 16
                        && body.Slice(12, 4) is var entry
                        && (entry.SequenceEqual("encv"u8) || entry.SequenceEqual("enca"u8)):
                    throw new MediaUnusableException("The file is encrypted (DRM). Upload one without protection.");
                case "stsz" when body.Length >= 12:
                    var (size, count) = (BinaryPrimitives.ReadUInt32BigEndian(body[4..]), BinaryPrimitives.ReadUInt32BigEndian(body[8..]));
                    Ensure(
                        size == 0 ? count <= (body.Length - 12) / 4 : count <= fileBytes * (isSound ? MaxSoundSamplesPerByte : 1),
                        box.Type,
                        count
                    );
                    break;
                case "stz2" when body.Length >= 12:
                    count = BinaryPrimitives.ReadUInt32BigEndian(body[8..]);
                    Ensure(count * (long)body[7] <= (body.Length - 12) * 8L, box.Type, count);
                    break;
                case "trun" when body.Length >= 8:
                    count = BinaryPrimitives.ReadUInt32BigEndian(body[4..]);
                    Ensure(count <= fileBytes, box.Type, count);
                    break;
                case var type when _entryBytes.TryGetValue(type, out var bytes) && body.Length >= 8:
                    count = BinaryPrimitives.ReadUInt32BigEndian(body[4..]);
                    Ensure(count * (long)bytes <= body.Length - 8, box.Type, count);
                    if (type == "ctts")
                    {
                        EnsureOffsets(body, count, fileBytes);
                    }
                    break;
            }
        }
    }

    /// <summary>Checks the sample count of a ctts table. Demuxers expand each entry to a run of samples.</summary>
    private static void EnsureOffsets(ReadOnlySpan<byte> table, uint entries, long fileBytes)
    {
        var samples = 0L;
        for (var i = 0; i < entries; i++)
        {
            samples += BinaryPrimitives.ReadUInt32BigEndian(table[(8 + (8 * i))..]);
        }
        Ensure(samples <= fileBytes * MaxSoundSamplesPerByte && samples <= int.MaxValue, "ctts", samples);
    }

    private static void Ensure(bool holds, string type, long count)
    {
        if (!holds)
        {
            throw new MediaUnusableException(
                $"The file is damaged: its {type} table declares {count} entries, more than the file can contain."
            );
        }
    }
}
