using VideoPlatform.Media.Boxes;

namespace VideoPlatform.Media.Encoders;

/// <summary>Makes a rendition's initialization segment independent of the source's metadata and of ffmpeg's version.</summary>
internal static class VideoInit
{
    public static byte[] Clean(ReadOnlyMemory<byte> boxes) =>
        [
            .. Box.Enumerate(boxes)
                .Where(box => box.Type is not ("mdcv" or "clli" or "amve" or "SmDm" or "CoLL")) // they describe HDR
                .SelectMany(box => Box.Write(box.Type, BodyOf(box.Type, box.Body))),
        ];

    private static byte[] BodyOf(string type, ReadOnlyMemory<byte> body) =>
        type switch
        {
            "moov" or "trak" or "mdia" or "minf" or "stbl" => Clean(body),
            "stsd" => After(8, body),
            "avc1" or "hvc1" or "vp09" or "av01" => After(TrackInit.VisualEntryHeader, body),
            // The frames are upright, so the matrix before width and height is the identity.
            "tkhd" => [.. body.Span[..^44], .. Box.Fields(1 << 16, 0, 0, 0, 1 << 16, 0, 0, 0, 1 << 30), .. body.Span[^8..]],
            // For an unknown average bit rate, 5.1 writes the maximum and later versions write 0.
            "btrt" when body is { Length: 12, Span: [.., 0, 0, 0, 0] } => [.. body.Span[..8], .. body.Span[4..8]],
            _ => body.ToArray(),
        };

    private static byte[] After(int fieldBytes, ReadOnlyMemory<byte> body) => [.. body.Span[..fieldBytes], .. Clean(body[fieldBytes..])];
}
