namespace VideoPlatform.Media.Ffmpeg;

/// <summary>
/// Opens files that the sandboxed process wrote. This service may be root: a link could make it publish any file of this machine, and a
/// pipe could block it. So only regular files are accepted.
/// </summary>
internal static class OutputFile
{
    /// <summary>Limit for files that are read as a whole. They are images, which are far smaller.</summary>
    private const long MaxWholeBytes = 64L << 20;

    /// <exception cref="FileNotFoundException">There is no such file.</exception>
    /// <exception cref="MediaUnusableException">It is not a regular file. Only a compromised ffmpeg writes such an output.</exception>
    public static FileStream OpenRead(string path) => RegularFile.OpenRead(path) ?? throw Refused();

    /// <returns>The whole file of at most 64 MiB, or <see langword="null"/> if it does not exist.</returns>
    public static async Task<byte[]?> ReadAsync(string path, CancellationToken ct)
    {
        try
        {
            await using var stream = OpenRead(path);
            if (stream.Length > MaxWholeBytes)
            {
                throw Refused();
            }
            var content = new byte[stream.Length];
            await stream.ReadExactlyAsync(content, ct);
            return content;
        }
        catch (FileNotFoundException)
        {
            return null;
        }
    }

    private static MediaUnusableException Refused() => new("The media process wrote an output that is not a regular file or is too large.");
}
