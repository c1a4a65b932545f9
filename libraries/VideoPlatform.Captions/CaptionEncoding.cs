using System.Buffers;
using System.Text.Unicode;

namespace VideoPlatform.Captions;

/// <summary>Turns the bytes of a caption file into text.</summary>
internal static class CaptionEncoding
{
    /// <summary>Fewer valid UTF-8 sequences for each invalid one also occur by chance in East Asian code pages.</summary>
    private const int MinValidPerInvalid = 3;

    public static string Decode(ReadOnlySpan<byte> file, string language, string? charset)
    {
        var encoding = file switch
        {
            [0xFF, 0xFE, 0, 0, ..] => Encoding.UTF32,
            [0, 0, 0xFE, 0xFF, ..] => new UTF32Encoding(bigEndian: true, byteOrderMark: true),
            [0xFF, 0xFE, ..] or [not 0, 0, not 0, 0, ..] => Encoding.Unicode,
            [0xFE, 0xFF, ..] or [0, not 0, 0, not 0, ..] => Encoding.BigEndianUnicode,
            _ when Utf8.IsValid(file) => Encoding.UTF8,
            _ => CodePagesEncodingProvider.Instance.GetEncoding(charset ?? ""),
        };
        if (encoding is null)
        {
            RefuseDamagedUtf8(file);
        }

        return (encoding ?? CodePages.Guess(file, language)).GetString(file);
    }

    /// <summary>Any code page would garble all other accents of such a file.</summary>
    private static void RefuseDamagedUtf8(ReadOnlySpan<byte> file)
    {
        var (valid, invalid, first, at) = (0, 0, 0, 0);
        while (at < file.Length)
        {
            if (Rune.DecodeFromUtf8(file[at..], out _, out var length) == OperationStatus.Done)
            {
                valid += length > 1 ? 1 : 0;
            }
            else if (invalid++ == 0)
            {
                first = at;
            }

            at += length;
        }

        if (valid >= MinValidPerInvalid * invalid || file.StartsWith(Encoding.UTF8.Preamble))
        {
            var line = 1 + file[..first].Count((byte)(file.Contains((byte)'\n') ? '\n' : '\r'));
            throw new CaptionFormatException(line, "The file is UTF-8, but this line is not. Correct it, and save the file as UTF-8.");
        }
    }
}
