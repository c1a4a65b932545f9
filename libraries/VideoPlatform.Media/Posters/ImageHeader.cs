using System.Buffers.Binary;

namespace VideoPlatform.Media.Posters;

/// <summary>What the first bytes and the EXIF block say about an image. Versions of ffmpeg differ in which formats they turn.</summary>
/// <param name="Demuxer">Reads only this format, and opens no other file.</param>
/// <param name="Orientation"><see langword="null"/> if the image is stored upright.</param>
internal sealed record ImageHeader(string Demuxer, Orientation? Orientation)
{
    private const int OrientationTag = 0x112;

    /// <returns><see langword="null"/> unless it is a JPEG, PNG or WebP image. A damaged EXIF block counts as absent.</returns>
    public static ImageHeader? Read(ReadOnlySpan<byte> image) =>
        image is [0xFF, 0xD8, 0xFF, ..] ? new("jpeg_pipe", OrientationOf(ExifOfJpeg(image[2..])))
        : image is [0x89, ..] && image[1..].StartsWith("PNG\r\n\u001a\n"u8) ? new("png_pipe", OrientationOf(ExifOfPng(image[8..])))
        : image.Length >= 12 && image.StartsWith("RIFF"u8) && image[8..].StartsWith("WEBP"u8)
            ? new("webp_pipe", OrientationOf(ExifOfWebp(image[12..])))
        : null;

    private static ReadOnlySpan<byte> ExifOfJpeg(ReadOnlySpan<byte> rest)
    {
        while (rest is [0xFF, not 0xDA and var marker, var high, var low, ..])
        {
            if (marker == 0xE1 && rest[4..].StartsWith("Exif\0\0"u8))
            {
                return rest[4..];
            }

            rest = Skip(rest, marker == 0xFF ? 1 : 2 + (high << 8) + low);
        }

        return [];
    }

    private static ReadOnlySpan<byte> ExifOfPng(ReadOnlySpan<byte> rest)
    {
        while (rest.Length >= 8 && !rest[4..].StartsWith("eXIf"u8))
        {
            rest = Skip(rest, 12L + BinaryPrimitives.ReadUInt32BigEndian(rest));
        }

        return Skip(rest, 8);
    }

    private static ReadOnlySpan<byte> ExifOfWebp(ReadOnlySpan<byte> rest)
    {
        while (rest.Length >= 8 && !rest.StartsWith("EXIF"u8))
        {
            rest = Skip(rest, (9L + BinaryPrimitives.ReadUInt32LittleEndian(rest[4..])) & ~1L);
        }

        return Skip(rest, 8);
    }

    private static Orientation? OrientationOf(ReadOnlySpan<byte> exif)
    {
        var tiff = exif.StartsWith("Exif\0\0"u8) ? exif[6..] : exif;
        var isLittle = tiff.StartsWith("II"u8);
        var directory = Skip(tiff, Number(Skip(tiff, 4), 4));
        for (var i = 0; i < Number(directory, 2); i++)
        {
            var entry = Skip(directory, 2 + (12 * i));
            if (Number(entry, 2) == OrientationTag && Number(Skip(entry, 8), 2) is >= 2 and <= 8 and var value)
            {
                return new(Transposes: value >= 5, FlipsAcross: value is 2 or 3 or 6 or 7, FlipsDown: value is 3 or 4 or 7 or 8);
            }
        }

        return null;

        long Number(ReadOnlySpan<byte> bytes, int length)
        {
            var number = 0L;
            for (var at = 0; at < length && length <= bytes.Length; at++)
            {
                number = (number << 8) + bytes[isLittle ? length - 1 - at : at];
            }

            return number;
        }
    }

    private static ReadOnlySpan<byte> Skip(ReadOnlySpan<byte> bytes, long count) => bytes[(int)Math.Min(count, bytes.Length)..];
}
