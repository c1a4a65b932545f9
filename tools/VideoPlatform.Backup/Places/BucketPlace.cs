namespace VideoPlatform.Backup.Places;

/// <summary>A bucket, which is created if it does not exist.</summary>
internal sealed class BucketPlace(ObjectStore objects, string prefix) : IBackupPlace
{
    private Task? _created;

    public async Task WriteAsync(string name, Stream content, long? bytes, CancellationToken ct)
    {
        await (_created ??= objects.EnsureBucketAsync(ct));
        await objects.PutStreamAsync(prefix + name, content, bytes, ct);
    }

    public Task<Stream?> OpenReadAsync(string name, CancellationToken ct) => objects.OpenReadAsync(prefix + name, 0, ct);

    public Task<long?> SizeAsync(string name, CancellationToken ct) => objects.SizeAsync(prefix + name, ct);

    public IAsyncEnumerable<string> ListAsync(string folder, CancellationToken ct) =>
        objects.ListAsync(prefix + folder, ct).Select(entry => entry.Key[prefix.Length..]);

    public Task DeleteAsync(IEnumerable<string> names, CancellationToken ct) =>
        objects.DeleteAsync(names.Select(name => prefix + name), ct);

    public Task FlushAsync(CancellationToken ct) => Task.CompletedTask; // S3 answers when an object is durable
}
