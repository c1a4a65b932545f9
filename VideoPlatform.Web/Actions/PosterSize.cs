using System.Buffers.Binary;
using VideoPlatform.Web.Api;

namespace VideoPlatform.Web.Actions;

/// <summary>Reads a poster's size from its header. An owner's own image need not have the video's shape.</summary>
internal static class PosterSize
{
    private const byte BaselineFrame = 0xC0;

    /// <returns><see langword="null"/> if the poster is unavailable.</returns>
    public static async Task<(int Width, int Height)?> FindAsync(PlatformApi api, string path)
    {
        try
        {
            using var poster = await api.SendAsync(HttpMethod.Get, path, null);
            return Of(await poster.Content.ReadAsByteArrayAsync());
        }
        catch (Exception exception) when (exception is VideoPlatformException or HttpRequestException)
        {
            return null;
        }
    }

    /// <summary>Every poster is a baseline JPEG that ffmpeg wrote: a start marker, then segments with a marker and a length.</summary>
    internal static (int Width, int Height)? Of(ReadOnlySpan<byte> jpeg)
    {
        for (var at = 2; at + 9 <= jpeg.Length && jpeg[at] == 0xFF; at += 2 + Read(jpeg, at + 2))
        {
            if (jpeg[at + 1] == BaselineFrame)
            {
                return (Read(jpeg, at + 7), Read(jpeg, at + 5));
            }
        }

        return null;
    }

    private static int Read(ReadOnlySpan<byte> bytes, int at) => BinaryPrimitives.ReadUInt16BigEndian(bytes[at..]);
}
