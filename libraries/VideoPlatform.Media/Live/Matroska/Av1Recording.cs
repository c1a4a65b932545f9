using VideoPlatform.Media.Boxes;
using VideoPlatform.Media.Live.MpegTs;

namespace VideoPlatform.Media.Live.Matroska;

/// <summary>Converts recorded transport streams with AV1 into a file that ffmpeg can read.</summary>
internal static class Av1Recording
{
    /// <summary>Whether all have AV1, and the same audio codec.</summary>
    public static bool CanJoin(IEnumerable<string> paths) =>
        paths.Select(TablesOf).DistinctBy(Convert.ToHexString).ToList() is [var tables] && TransportStream.HasAv1(tables);

    /// <summary>Replaces the files by one, in which they follow each other.</summary>
    public static async Task<string> JoinAsync(IReadOnlyList<string> paths, CancellationToken ct)
    {
        Av1Remuxer remuxer = new();
        var buffer = new byte[64 << 10];
        await using var joined = File.Create(Path.ChangeExtension(paths[0], "mkv"));
        foreach (var path in paths)
        {
            await using FileStream part = new(path, FileMode.Open, FileAccess.Read, FileShare.None, 0, FileOptions.DeleteOnClose);
            while (await part.ReadAsync(buffer, ct) is > 0 and var count)
            {
                await joined.WriteAsync(remuxer.Add(buffer[..count]), ct);
            }

            await joined.WriteAsync(remuxer.Complete(), ct);
        }

        return joined.Name;
    }

    private static byte[] TablesOf(string path)
    {
        using BinaryReader file = new(File.OpenRead(path));
        return file.ReadBytes(2 * TransportPacket.Length);
    }
}
