namespace VideoPlatform.Media.Encoders;

/// <summary>Splits concatenated JPEG images, as written by ffmpeg's mjpeg muxer.</summary>
internal static class JpegSequence
{
    /// <summary>
    /// An end marker and a start marker. They meet only between two images, because 0xFF in coded data is always followed by 0.
    /// </summary>
    private static ReadOnlySpan<byte> Boundary => [0xFF, 0xD9, 0xFF, 0xD8];

    public static IReadOnlyList<ReadOnlyMemory<byte>> Split(ReadOnlyMemory<byte> content)
    {
        var images = new List<ReadOnlyMemory<byte>>();
        while (content.Length > 0)
        {
            var boundary = content.Span.IndexOf(Boundary);
            var length = boundary < 0 ? content.Length : boundary + 2;
            images.Add(content[..length]);
            content = content[length..];
        }
        return images;
    }
}
