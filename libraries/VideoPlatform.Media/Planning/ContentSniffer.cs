using System.Text;
using VideoPlatform.Media.Boxes;

namespace VideoPlatform.Media.Planning;

/// <summary>
/// Checks the first bytes before any demuxer does, so that a file that is certainly not media gets a clear error. Security does not depend
/// on this: demuxers that follow references are never allowed.
/// </summary>
public static class ContentSniffer
{
    public const int HeadBytes = 4096;

    /// <summary>The index of 12 hours at 120 pictures a second has a third of this size.</summary>
    internal const long MaxIndexBytes = 256L << 20;

    /// <summary>First boxes of MP4 and QuickTime files. Demuxers recognize these files even without <c>ftyp</c>.</summary>
    private static readonly HashSet<string> _firstBoxes =
    [
        "ftyp",
        "styp",
        "moov",
        "moof",
        "mdat",
        "free",
        "skip",
        "wide",
        "pnot",
        "uuid",
        "sidx",
    ];

    /// <summary>Brands of still pictures (ISO/IEC 23008-12, AV1 Image File Format).</summary>
    private static readonly Dictionary<string, string> _images = new()
    {
        ["avif"] = "an AVIF image",
        ["heic"] = "a HEIC image",
        ["heix"] = "a HEIC image",
        ["mif1"] = "a HEIF image",
    };

    private static readonly (string Start, string What)[] _texts =
    [
        ("#EXTM3U", "an HLS playlist"),
        ("ffconcat", "a concat list"),
        ("[Script Info]", "a subtitle file"),
        ("WEBVTT", "a subtitle file"),
        ("<?xml", "an XML document"),
        ("<MPD", "a DASH manifest"),
        ("<svg", "an SVG image"),
        ("<html", "an HTML page"),
        ("<!DOCTYPE", "an HTML page"),
        ("%PDF", "a PDF document"),
        ("\u0089PNG", "a PNG image"),
        ("\u00FF\u00D8\u00FF", "a JPEG image"),
        ("PK\u0003\u0004", "a ZIP archive"),
        ("\u001F\u008B", "a gzip archive"),
        ("\u007FELF", "an executable program"),
        ("#!", "a script"),
    ];

    /// <exception cref="MediaUnusableException">The content is not media, or is truncated.</exception>
    internal static async Task CheckAsync(string path, CancellationToken ct)
    {
        await using var file = File.OpenRead(path);
        if (file.Length == 0)
        {
            throw new MediaUnusableException("Not a video: the file is empty.");
        }
        var head = new byte[HeadBytes];
        var length = await file.ReadAtLeastAsync(head, head.Length, throwOnEndOfStream: false, ct);
        if (NameOf(head.AsSpan(0, length)) is { } what)
        {
            throw new MediaUnusableException($"Not a video: the file is {what}.");
        }
        if (length < 12)
        {
            return;
        }
        var firstBox = Encoding.Latin1.GetString(head, 4, 4);
        if (firstBox == "ftyp" && _images.TryGetValue(Encoding.Latin1.GetString(head, 8, 4), out var image))
        {
            throw new MediaUnusableException($"Not a video: the file is {image}.");
        }
        if (_firstBoxes.Contains(firstBox))
        {
            await CheckBoxesAsync(file, ct);
        }
    }

    /// <returns>What the content certainly is, or <see langword="null"/> if it can be a video.</returns>
    public static string? NameOf(ReadOnlySpan<byte> head)
    {
        var text = Encoding.Latin1.GetString(head).TrimStart('\u00EF', '\u00BB', '\u00BF', ' ', '\t', '\r', '\n');
        foreach (var (start, what) in _texts)
        {
            if (text.StartsWith(start, StringComparison.OrdinalIgnoreCase))
            {
                return what;
            }
        }
        return !head.ContainsAnyInRange((byte)0, (byte)8) && !head.ContainsAnyInRange((byte)14, (byte)26) ? "a text file" : null;
    }

    /// <summary>
    /// Checks the index, and that no top-level box extends beyond the file, as in an interrupted upload. Fragmented files can end anywhere
    /// after the first fragment: recorders write them so that a crash costs only the last one.
    /// </summary>
    private static async Task CheckBoxesAsync(FileStream file, CancellationToken ct)
    {
        var fragments = 0;
        await foreach (var (offset, box) in BoxHeader.ReadAsync(file, ct))
        {
            if (box.Type is not ("mdat" or "moov" or "moof"))
            {
                continue;
            }
            var left = file.Length - offset;
            if (box.Length > left)
            {
                if (fragments > 1)
                {
                    return;
                }
                throw new MediaUnusableException(
                    $"The file is truncated: its {box.Type} box declares {box.Length} bytes, but only {left} exist. Upload the whole file."
                );
            }
            if (box.Type == "mdat")
            {
                continue;
            }
            fragments += box.Type == "moof" ? 1 : 0;
            if (box.Length > MaxIndexBytes)
            {
                throw new MediaUnusableException($"The file's index has {box.Length} bytes; at most {MaxIndexBytes} are accepted.");
            }
            var index = new byte[box.Length];
            file.Position = offset;
            await file.ReadExactlyAsync(index, ct);
            SampleTableCheck.Run(index, file.Length);
        }
    }
}
