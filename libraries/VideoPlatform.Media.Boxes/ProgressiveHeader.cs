using System.Text;

namespace VideoPlatform.Media.Boxes;

/// <summary>Writes what precedes the samples in an unfragmented MP4: ftyp, moov and the header of mdat.</summary>
internal static class ProgressiveHeader
{
    private const uint MovieTimescale = 1000;
    private const uint Version1 = 1 << 24;
    private const uint One = 1 << 16;
    private const uint Enabled = 1,
        InMovie = 2;

    /// <param name="tracks">Players choose the first of each kind.</param>
    public static byte[] Write(IReadOnlyList<ProgressiveTrack> tracks, long dataBytes)
    {
        using MemoryStream file = new();
        var isLarge = dataBytes > int.MaxValue;
        for (var pass = 0; pass < 2; pass++) // the first measures the header, whose length is a part of every offset
        {
            var dataStart = file.Length;
            file.Position = 0;
            file.Write(Box.Write("ftyp", [.. "isom"u8, .. Box.Fields(512), .. "isomiso2mp41"u8]));
            Nest(file, "moov", () =>
            {
                var duration = tracks.Max(track => Scaled(track, track.Start + track.ShownDuration));
                var (times, matrix) = (Box.Fields(0, 0, 0, MovieTimescale, duration), Box.Fields(One, 0, 0, 0, One, 0, 0, 0, 1 << 30));
                file.Write(
                    Box.Write(
                        "mvhd",
                        [.. times, .. Box.Fields(One, 1 << 24, 0, 0), .. matrix, .. new byte[24], .. Box.Fields((uint)tracks.Count + 1)]
                    )
                );
                foreach (var (index, track) in tracks.Index())
                {
                    var isDefault = track == tracks.First(other => IsAudio(other) == IsAudio(track));
                    Nest(file, "trak", () =>
                    {
                        file.Write(TrackHead(track, (uint)index + 1, isDefault));
                        WriteMedia(file, track, Box.Find(track.Init.Content, "moov/trak/mdia"), dataStart, isLarge);
                    });
                }
            });
            file.Write(
                isLarge ? [.. Box.Fields(1), .. "mdat"u8, .. Wide(dataBytes + 16)] : [.. Box.Fields((uint)dataBytes + 8), .. "mdat"u8]
            );
        }

        return file.ToArray();
    }

    private static byte[] TrackHead(ProgressiveTrack track, uint id, bool isDefault)
    {
        var geometry = Box.Find(track.Init.Content, "moov/trak/tkhd").Body.Span[^44..];
        var (delay, duration) = (Scaled(track, track.Start), Scaled(track, track.ShownDuration));
        var (alternateGroup, volume) = IsAudio(track) ? (1u, 1u << 24) : (0u, 0u);
        var head = Box.Write(
            "tkhd",
            [.. Box.Fields(InMovie | (isDefault ? Enabled : 0), 0, 0, id, 0, delay + duration, 0, 0, alternateGroup, volume), .. geometry]
        );
        // Without fragments, only an empty edit lets a track begin late.
        uint[] empty = delay == 0 ? [] : [delay, uint.MaxValue, One];
        var edits = Box.Fields([0, delay == 0 ? 1u : 2u, .. empty, duration, (uint)track.Init.Delay, One]);
        return delay == 0 && track.Init.Delay == 0 ? head : [.. head, .. Box.Write("edts", Box.Write("elst", edits))];
    }

    /// <summary>Copies a box of the initialization segment, with the track's duration, name and samples.</summary>
    private static void WriteMedia(MemoryStream file, ProgressiveTrack track, Box box, long dataStart, bool isLarge) =>
        Nest(file, box.Type, () =>
        {
            switch (box.Type)
            {
                case "mdia" or "minf":
                    foreach (var child in Box.Enumerate(box.Body))
                    {
                        WriteMedia(file, track, child, dataStart, isLarge);
                    }

                    break;
                case "mdhd":
                    file.Write([.. Box.Fields(Version1, 0, 0, 0, 0, (uint)track.Init.Timescale), .. Wide(track.Duration)]);
                    file.Write(Box.Fields(track.Language.Aggregate(0u, (packed, letter) => (packed << 5) | (letter & 31u)) << 16));
                    break;
                case "hdlr" when track.Label is { } label:
                    file.Write([.. box.Body.Span[..24], .. Encoding.UTF8.GetBytes(label), 0]);
                    break;
                case "stbl":
                    file.Write(Box.Write("stsd", Box.Find(box.Body, "stsd").Body.Span));
                    track.WriteTables(file, dataStart, isLarge);
                    break;
                default:
                    file.Write(box.Body.Span);
                    break;
            }
        });

    private static void Nest(MemoryStream file, string type, Action writeBody)
    {
        var start = (int)file.Position;
        file.Write(Box.Header(type, 0));
        writeBody();
        Box.Fields((uint)(file.Position - start)).CopyTo(file.GetBuffer(), start);
    }

    private static bool IsAudio(ProgressiveTrack track) =>
        Box.HandlerType(Box.Find(track.Init.Content, "moov/trak/mdia/hdlr").Body) == "soun";

    private static uint Scaled(ProgressiveTrack track, long ticks) =>
        (uint)Math.Ceiling((double)ticks * MovieTimescale / track.Init.Timescale);

    private static byte[] Wide(long value) => Box.Fields((uint)(value >> 32), (uint)value);
}
