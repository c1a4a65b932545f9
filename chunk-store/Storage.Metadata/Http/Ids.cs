namespace Storage.Metadata.Http;

/// <summary>Normalizes a video's id: a UUID in lower case, or any other id that matches the V-Stack API's pattern.</summary>
internal static class Ids
{
    /// <returns><see langword="null"/> if no video can have this id.</returns>
    public static string? NormalizeVideo(string text) =>
        Guid.TryParse(text, out var uuid) ? uuid.ToString()
        : ChunkNames.IsValid(text) ? text
        : null;
}
