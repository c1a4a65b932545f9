using Lifecycle.Contracts.Media;
using Processing.Worker.Tasks;
using VideoPlatform.Media.Rewriting;

namespace Processing.Worker.Rewriting;

internal sealed class StoredVersionFiles(ObjectStore objects, TaskContext context) : IVersionFiles
{
    public async Task<ReadOnlyMemory<byte>> ReadAsync(StoredObject stored, long bytes, CancellationToken ct)
    {
        using MemoryStream content = new((int)bytes);
        return await objects.CopyToAsync(stored.Key, content, ct, last: bytes - 1) && content.Length == bytes
            ? content.GetBuffer()
            : throw new InvalidDataException($"The object {stored.Key} is missing or truncated.");
    }

    public async Task StoreAsync(MediaFile file, CancellationToken ct)
    {
        await objects.PutFileAsync(PlaceOf(file).Key, file.PathIn(context.Scratch), file.ContentType, ct);
        File.Delete(file.PathIn(context.Scratch));
    }

    public StoredObject PlaceOf(MediaFile file) => context.Stored(file);
}
