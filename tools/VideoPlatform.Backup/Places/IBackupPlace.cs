namespace VideoPlatform.Backup.Places;

/// <summary>Keeps backups: a folder or a bucket. Names are relative paths. A file appears when it is complete, or not at all.</summary>
internal interface IBackupPlace
{
    /// <summary>Writes or replaces a file. If <paramref name="content"/> cannot be read to its end, nothing changes.</summary>
    /// <param name="bytes">The expected length, or <see langword="null"/> if it is unknown.</param>
    Task WriteAsync(string name, Stream content, long? bytes, CancellationToken ct);

    /// <returns><see langword="null"/> if there is no such file.</returns>
    Task<Stream?> OpenReadAsync(string name, CancellationToken ct);

    /// <returns>The length in bytes, or <see langword="null"/> if there is no such file.</returns>
    Task<long?> SizeAsync(string name, CancellationToken ct);

    /// <summary>Lists the names below a folder, which ends with a slash.</summary>
    IAsyncEnumerable<string> ListAsync(string folder, CancellationToken ct);

    Task DeleteAsync(IEnumerable<string> names, CancellationToken ct);

    /// <summary>Makes everything durable that was written.</summary>
    Task FlushAsync(CancellationToken ct);
}
