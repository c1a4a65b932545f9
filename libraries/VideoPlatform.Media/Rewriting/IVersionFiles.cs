using Lifecycle.Contracts.Media;

namespace VideoPlatform.Media.Rewriting;

/// <summary>Reads the objects of a version, and stores those of the next one. Calls can overlap.</summary>
public interface IVersionFiles
{
    /// <summary>Reads the beginning of an object.</summary>
    /// <exception cref="InvalidDataException">The object is missing.</exception>
    Task<ReadOnlyMemory<byte>> ReadAsync(StoredObject stored, long bytes, CancellationToken ct);

    /// <summary>Moves a file from the scratch directory to <see cref="PlaceOf"/>.</summary>
    Task StoreAsync(MediaFile file, CancellationToken ct);

    StoredObject PlaceOf(MediaFile file);
}
