using System.Buffers.Binary;
using VideoPlatform.Media.Boxes;

namespace VideoPlatform.Media.Live;

/// <summary>Splits the encoder's initialization segment into one for each track, as players load it.</summary>
internal static class LiveInit
{
    /// <summary>
    /// ID of each segment's only track. It never changes, because players that ignore discontinuities keep the first initialization
    /// segment, and ladders of generations can differ in length.
    /// </summary>
    public const uint TrackId = 1;

    /// <param name="content">ftyp and moov, with all tracks.</param>
    /// <returns>In the encoder's order, with the encoder's track IDs. Their content has <see cref="TrackId"/>.</returns>
    public static IReadOnlyList<TrackInit> Split(ReadOnlyMemory<byte> content)
    {
        var moov = Box.Find(content, "moov").Body;
        var mvex = Box.Find(moov, "mvex").Body;
        List<TrackInit> inits = [];
        foreach (var trak in Box.Enumerate(moov).Where(box => box.Type == "trak"))
        {
            var tkhd = Box.Find(trak.Body, "tkhd");
            var idOffset = tkhd.Body.Span[0] == 1 ? 20 : 12;
            var id = BinaryPrimitives.ReadUInt32BigEndian(tkhd.Body.Span[idOffset..]);
            var trex = Box.Enumerate(mvex)
                .First(box => box.Type == "trex" && BinaryPrimitives.ReadUInt32BigEndian(box.Body.Span[4..]) == id);
            var (track, extends) = (trak.Body.ToArray(), trex.Body.ToArray());
            BinaryPrimitives.WriteUInt32BigEndian(track.AsSpan(tkhd.Offset + tkhd.HeaderLength + idOffset), TrackId);
            BinaryPrimitives.WriteUInt32BigEndian(extends.AsSpan(4), TrackId);
            var mvhd = Box.Write("mvhd", Box.Find(moov, "mvhd").Body.Span);
            var movie = Box.Write("moov", [.. mvhd, .. Box.Write("trak", track), .. Box.Write("mvex", Box.Write("trex", extends))]);
            byte[] init = [.. Box.Write("ftyp", Box.Find(content, "ftyp").Body.Span), .. movie];
            inits.Add(TrackInit.Parse(init) with { TrackId = id });
        }
        return inits;
    }
}
