using System.Text;

namespace Lifecycle.Contracts.Media;

/// <summary>Finds the extension for a file whose name has none, such as a recording from before release 1.0.0.</summary>
public static class MediaSignatures
{
    /// <summary>Three packets of MPEG-TS.</summary>
    public const int HeadBytes = 3 * 192;

    /// <summary>The first that matches counts.</summary>
    private static readonly (int Offset, string Bytes, string Extension)[] _marks =
    [
        (4, "ftypqt", ".mov"),
        (4, "ftypM4A", ".m4a"),
        (4, "ftyp3g", ".3gp"),
        (4, "ftyp", ".mp4"),
        (4, "moov", ".mov"),
        (4, "mdat", ".mov"),
        (4, "wide", ".mov"),
        (0, "GIF8", ".gif"),
        (0, "FLV\u0001", ".flv"),
        (8, "AVI ", ".avi"),
        (8, "WAVE", ".wav"),
        (8, "AIF", ".aiff"),
        (0, "riff.", ".w64"),
        (0, "OggS", ".ogg"),
        (0, "fLaC", ".flac"),
        (0, "ID3", ".mp3"),
        (0, "caff", ".caf"),
        (0, "#!AMR", ".amr"),
        (0, "DKIF", ".ivf"),
        (0, "\0\0\u0001\u00ba", ".mpg"),
        (0, "0&\u00b2u", ".wmv"),
        (0, "\u0006\u000e+4", ".mxf"),
    ];

    /// <param name="head">The file's first <see cref="HeadBytes"/>, or all if it has fewer.</param>
    /// <returns>The extension with its dot, or <see langword="null"/> if the format has no certain signature.</returns>
    public static string? ExtensionOf(ReadOnlySpan<byte> head)
    {
        var text = Encoding.Latin1.GetString(head);
        var isWebm = text.Contains("B\u0082\u0084webm", StringComparison.Ordinal); // the element DocType
        return Has(0, "\u001aE\u00df\u00a3") ? (isWebm ? ".webm" : ".mkv")
            : Has(0, "G") && Has(188, "G") && Has(376, "G") ? ".ts"
            : Has(4, "G") && Has(196, "G") && Has(388, "G") ? ".m2ts"
            : _marks.FirstOrDefault(mark => Has(mark.Offset, mark.Bytes)).Extension;

        bool Has(int offset, string bytes) => string.CompareOrdinal(text, Math.Min(offset, text.Length), bytes, 0, bytes.Length) == 0;
    }
}
