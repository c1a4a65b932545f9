using System.Buffers.Binary;
using VideoPlatform.Media.Boxes;
using static VideoPlatform.Media.Boxes.SampleTable;

namespace VideoPlatform.Media.Planning;

/// <summary>Reads edit lists, clean apertures (ISO/IEC 14496-12, 8.6.6 and 12.1.4) and PCM formats (ISO/IEC 23003-5).</summary>
internal static class Mp4Header
{
    private const int MaxTracks = 64;
    private const int MaxEdits = 4096;

    /// <param name="movie">The body of a <c>moov</c>.</param>
    /// <returns>The video and audio tracks up to the first malformed one.</returns>
    public static Dictionary<int, TrackHeader> Tracks(ReadOnlyMemory<byte> movie)
    {
        Dictionary<int, TrackHeader> tracks = [];
        try
        {
            var timescale = Timescale(Box.Find(movie, "mvhd"));
            var fragments = Fragments(movie);
            foreach (var (stream, track) in Box.Enumerate(movie).Where(box => box.Type == "trak").Take(MaxTracks).Index())
            {
                if (
                    Box.HandlerType(Box.Find(track.Body, "mdia/hdlr").Body) is "vide" or "soun"
                    && Box.Find(track.Body, "mdia/minf/stbl/stsd").Body is { Length: > 8 } entries
                )
                {
                    var entry = Box.Enumerate(entries[8..]).First();
                    tracks[stream] = new(entry.Type, IsCropped(entry), Edits(track, timescale), Pcm(entry))
                    {
                        HasSeveralDescriptions = BinaryPrimitives.ReadUInt32BigEndian(entries.Span[4..]) > 1,
                        LastDuration = LastDuration(track),
                        Fragments = fragments.Find(each => each.TrackId == IdOf(track)),
                    };
                }
            }
        }
        catch (InvalidDataException)
        {
            // The demuxer decides whether the file is readable.
        }
        return tracks;
    }

    private static List<Edit> Edits(Box track, double movieScale)
    {
        if (Box.TryFind(track.Body, "edts/elst") is not { } list)
        {
            return [];
        }
        double scale = Timescale(Box.Find(track.Body, "mdia/mdhd"));
        return
        [
            .. Enumerable
                .Range(0, Math.Clamp(Word(list, 1), 0, MaxEdits))
                .Select(i => At(2 + (i * (IsWide(list) ? 5 : 3))))
                .Where(edit => edit.Seconds > 0),
        ];

        Edit At(int word) =>
            IsWide(list)
                ? new(Wide(list, word) / movieScale, Wide(list, word + 2) / scale, Word(list, word + 4) / 65536.0)
                : new((uint)Word(list, word) / movieScale, Word(list, word + 1) / scale, Word(list, word + 2) / 65536.0);
    }

    private static int LastDuration(Box track) =>
        Box.TryFind(track.Body, "mdia/minf/stbl/stts") is { Body.Length: >= 16 } times
            ? Word(times, 1 + (2 * Math.Clamp(Word(times, 1), 1, (times.Body.Length / 8) - 1)))
            : 0;

    private static int IdOf(Box track)
    {
        var header = Box.Find(track.Body, "tkhd");
        return Word(header, IsWide(header) ? 5 : 3);
    }

    private static List<FragmentDefaults> Fragments(ReadOnlyMemory<byte> movie)
    {
        try
        {
            var boxes = Box.Enumerate(Box.TryFind(movie, "mvex")?.Body ?? default).Where(box => box.Type == "trex");
            return [.. boxes.Take(MaxTracks).Select(box => new FragmentDefaults(Word(box, 1), Word(box, 3)))];
        }
        catch (InvalidDataException)
        {
            return []; // junk at the end of the movie must not cost the tracks before it
        }
    }

    private static bool IsCropped(Box entry) =>
        Child(entry, TrackInit.VisualEntryHeader, "clap") is { } clap
        && (
            (double)Word(clap, 0) / Word(clap, 1) + 1 < BinaryPrimitives.ReadUInt16BigEndian(entry.Body.Span[24..])
            || (double)Word(clap, 2) / Word(clap, 3) + 1 < BinaryPrimitives.ReadUInt16BigEndian(entry.Body.Span[26..])
        );

    private static string? Pcm(Box entry) =>
        entry.Type == "ipcm" && Child(entry, TrackInit.AudioEntryHeader, "pcmC") is { Body.Span: [_, _, _, _, var flags, var bits] }
            ? $"pcm_s{bits}{((flags & 1) == 1 ? "le" : "be")}"
            : null;

    private static Box? Child(Box entry, int headerBytes, string type)
    {
        try
        {
            return entry.Body.Length > headerBytes ? Box.TryFind(entry.Body[headerBytes..], type) : null;
        }
        catch (InvalidDataException)
        {
            return null; // QuickTime's entries can end with padding or a palette
        }
    }
}
