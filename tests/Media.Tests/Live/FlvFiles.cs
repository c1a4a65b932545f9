using VideoPlatform.Media.Live.Flv;

namespace Media.Tests.Live;

/// <summary>Reads and writes the FLV files that broadcasters push.</summary>
internal static class FlvFiles
{
    /// <summary>Announces picture and sound.</summary>
    public static byte[] Header { get; } = [.. "FLV"u8, 1, 5, 0, 0, 0, 9, 0, 0, 0, 0];

    public static async Task<List<FlvTag>> ReadAsync(string path)
    {
        FlvReader reader = new();
        List<FlvTag> tags = [];
        foreach (var piece in (await File.ReadAllBytesAsync(path, Ct)).Chunk(1000))
        {
            reader.Add(piece);
            while (reader.NextTag() is { } tag)
            {
                tags.Add(tag);
            }
        }

        return tags;
    }

    public static async Task<string> WriteAsync(string name, IEnumerable<FlvTag> tags)
    {
        var path = Path.Combine(Sources.NewFolder(name), "push.flv");
        await File.WriteAllBytesAsync(path, [.. Header, .. tags.SelectMany(tag => tag.ToBytes())], Ct);
        return path;
    }

    public static IEnumerable<FlvTag> Later(this IEnumerable<FlvTag> tags, int milliseconds) =>
        tags.Select(tag => tag with { Milliseconds = tag.Milliseconds + (uint)milliseconds });

    /// <summary>Serializes a tag and the length that follows it.</summary>
    public static byte[] ToBytes(this FlvTag tag) =>
        [
            tag.Type,
            .. Three(tag.Body.Length),
            .. Three((int)(tag.Milliseconds & 0xFFFFFF)),
            (byte)(tag.Milliseconds >> 24),
            0,
            0,
            0,
            .. tag.Body,
            0,
            .. Three(tag.Body.Length + 11),
        ];

    private static byte[] Three(int value) => [(byte)(value >> 16), (byte)(value >> 8), (byte)value];
}
