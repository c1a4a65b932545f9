using VideoPlatform.Media.Boxes;

namespace VideoPlatform.Media.Encoders;

/// <summary>Makes a rendition's initialization segment independent of the source's metadata and of ffmpeg's version.</summary>
internal static class VideoInit
{
    /// <param name="isCopy">Whether to keep only the parameter sets of the sample entry. ffmpeg passes on more of a source's.</param>
    public static byte[] Clean(ReadOnlyMemory<byte> boxes, bool isCopy = false) =>
        [
            .. Box.Enumerate(boxes)
                .Where(box => box.Type is not ("mdcv" or "clli" or "amve" or "SmDm" or "CoLL")) // they describe HDR
                .SelectMany(box => Box.Write(box.Type, BodyOf(box.Type, box.Body, isCopy))),
        ];

    private static byte[] BodyOf(string type, ReadOnlyMemory<byte> body, bool isCopy) =>
        type switch
        {
            "moov" or "trak" or "mdia" or "minf" or "stbl" => Clean(body, isCopy),
            "stsd" => [.. body.Span[..8], .. Clean(body[8..], isCopy)],
            "avc1" when isCopy =>
            [
                .. body.Span[..TrackInit.VisualEntryHeader],
                .. Box.Write("avcC", Box.Find(body[TrackInit.VisualEntryHeader..], "avcC").Body.Span),
            ],
            "avc1" or "hvc1" or "vp09" or "av01" => After(TrackInit.VisualEntryHeader, body),
            // The frames are upright, so the matrix before width and height is the identity.
            "tkhd" => [.. body.Span[..^44], .. Box.Fields(1 << 16, 0, 0, 0, 1 << 16, 0, 0, 0, 1 << 30), .. body.Span[^8..]],
            // For an unknown average bit rate, 5.1 writes the maximum and later versions write 0.
            "btrt" when body is { Length: 12, Span: [.., 0, 0, 0, 0] } => [.. body.Span[..8], .. body.Span[4..8]],
            _ => body.ToArray(),
        };

    private static byte[] After(int fieldBytes, ReadOnlyMemory<byte> body) => [.. body.Span[..fieldBytes], .. Clean(body[fieldBytes..])];
}
