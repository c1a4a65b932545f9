namespace VideoPlatform.Backup.Files;

/// <summary>A file of a backup, an object or a chunk.</summary>
/// <param name="Sha256">Lower-case hexadecimal, or <see langword="null"/> if it is not known.</param>
internal sealed record StoredFile(string Name, long Bytes, string? Sha256)
{
    /// <summary>Begins the names of the chunk store's chunks. All other names are object keys.</summary>
    public const string Chunks = "chunks/";

    private const string Unknown = "-";

    /// <param name="line">As written by <see cref="ToString"/>, and by storage nodes in the list of their chunks.</param>
    /// <exception cref="InvalidDataException">The line is something else.</exception>
    public static StoredFile Parse(string line) =>
        line.Split(' ', 3) is [var sha256, var bytes, var name] && long.TryParse(bytes, out var length)
            ? new(name, length, sha256 == Unknown ? null : sha256)
            : throw new InvalidDataException($"'{line}' is not a line of a list of files.");

    public override string ToString() => $"{Sha256 ?? Unknown} {Bytes} {Name}";
}
