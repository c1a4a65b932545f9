using System.Text;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media.Planning;

/// <summary>Reads the size and the tracks that a Matroska or WebM file declares (RFC 8794, 4 and 6.2; RFC 9559, 5.1).</summary>
internal static class MatroskaHeader
{
    private const ulong Header = 0x1A45DFA3;
    private const ulong Segment = 0x18538067;
    private const ulong Info = 0x1549A966;
    private const ulong WritingApp = 0x5741;
    private const ulong TrackList = 0x1654AE6B;
    private const ulong Track = 0xAE;
    private const ulong CodecId = 0x86;
    private const ulong Video = 0xE0;
    private const ulong DisplayUnit = 0x54B2;
    private const byte UnknownUnit = 4;
    private const int HeadBytes = 256 << 10;

    private static readonly ulong[] _pixelCrops = [0x54AA, 0x54BB, 0x54CC, 0x54DD];
    private static readonly ulong[] _languages = [0x22B59C, 0x22B59D];

    /// <summary>How the recorders of Chromium and Firefox name themselves.</summary>
    private static readonly string[] _browsers = ["Chrome", "QTwritingAppLibWebM"];

    /// <returns><see langword="true"/> also if no size is declared, as in a streamed file.</returns>
    public static async Task<bool> IsWholeAsync(string path, CancellationToken ct) =>
        Declared(await ReadAsync(path, ct)) is not { } size || size <= new FileInfo(path).Length;

    public static async Task<byte[]> ReadAsync(string path, CancellationToken ct)
    {
        await using var file = File.OpenRead(path);
        return await ReadAsync(file, ct);
    }

    public static Dictionary<int, TrackHeader> Tracks(byte[] head) =>
        Find(head, Segment, TrackList, Track)
            .Select(track => new TrackHeader(
                Encoding.Latin1.GetString(Find(track, CodecId).FirstOrDefault()),
                _pixelCrops.SelectMany(id => Find(track, Video, id)).Any(pixels => pixels.Any(part => part != 0)),
                []
            )
            {
                LacksLanguage = _languages.All(id => Find(track, id).Count == 0) && IsByBrowser(head),
            })
            .Index()
            .ToDictionary();

    private static bool IsByBrowser(byte[] head) =>
        Find(head, Segment, Info, WritingApp)
            .Exists(app => _browsers.Any(name => Encoding.Latin1.GetString(app).StartsWith(name, StringComparison.Ordinal)));

    /// <summary>
    /// Copies a file of ffmpeg's with its display size marked as unknown, for which ffmpeg has no option. A known size overrides the aspect
    /// of each frame.
    /// </summary>
    public static async Task CopyWithoutAspectAsync(string from, string to, CancellationToken ct)
    {
        await using var source = OutputFile.OpenRead(from);
        var head = await ReadAsync(source, ct);
        foreach (var unit in Find(head, Segment, TrackList, Track, Video, DisplayUnit))
        {
            unit.AsSpan().Fill(UnknownUnit);
        }
        await using var target = File.Create(to);
        await target.WriteAsync(head, ct);
        await source.CopyToAsync(target, ct);
        SandboxFiles.LetRead(to);
    }

    private static async Task<byte[]> ReadAsync(Stream file, CancellationToken ct)
    {
        var head = new byte[Math.Min(HeadBytes, file.Length)];
        await file.ReadExactlyAsync(head, ct);
        return head;
    }

    /// <summary>Returns the content of the elements at a path. One that is too long, or of unknown size, ends with its parent.</summary>
    private static List<ArraySegment<byte>> Find(ArraySegment<byte> parent, params ReadOnlySpan<ulong> path)
    {
        List<ArraySegment<byte>> found = [];
        for (var at = 0; Read(parent, ref at, keepsMarker: true) is { } id; )
        {
            var size = (int)Math.Min(Read(parent, ref at, keepsMarker: false) ?? ulong.MaxValue, (ulong)(parent.Count - at));
            if (id == path[0])
            {
                found.AddRange(path.Length == 1 ? [parent.Slice(at, size)] : Find(parent.Slice(at, size), path[1..]));
            }
            at += size;
        }
        return found;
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
