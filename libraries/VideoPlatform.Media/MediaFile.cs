using System.Security.Cryptography;
using VideoPlatform.Media.Ffmpeg;

namespace VideoPlatform.Media;

/// <summary>A file that a task produced and that its caller uploads.</summary>
/// <param name="Name">Path below the task's scratch directory, with forward slashes. Unique among all tasks of a version.</param>
public sealed record MediaFile(string Name, long Bytes, string Sha256, string ContentType)
{
    public string PathIn(string scratchDir) => Path.Combine(scratchDir, Name);

    internal static async Task<MediaFile> WriteAsync(
        string scratchDir,
        string name,
        ReadOnlyMemory<byte> content,
        string contentType,
        CancellationToken ct
    )
    {
        var path = Path.Combine(scratchDir, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        await File.WriteAllBytesAsync(path, content, ct);
        return new MediaFile(name, content.Length, Convert.ToHexStringLower(SHA256.HashData(content.Span)), contentType);
    }

    /// <summary>Describes an output that was moved into the scratch directory.</summary>
    internal static async Task<MediaFile> DescribeAsync(string scratchDir, string name, string contentType, CancellationToken ct)
    {
        await using var stream = OutputFile.OpenRead(Path.Combine(scratchDir, name));
        var hash = await SHA256.HashDataAsync(stream, ct);
        return new MediaFile(name, stream.Length, Convert.ToHexStringLower(hash), contentType);
    }
}
