namespace Lifecycle.Contracts.Media;

/// <summary>An object's location in an edge copy: chunks with consecutive numbers.</summary>
/// <param name="First">The sequence number of its first chunk.</param>
public sealed record EdgePlace(StoredObject Object, int First)
{
    /// <summary>The number of chunks that hold the object.</summary>
    public int Count => (int)((Object.Bytes + EdgeLayout.PieceBytes - 1) / EdgeLayout.PieceBytes);

    /// <summary>Returns the part of the object that one of its chunks holds.</summary>
    /// <param name="piece">The chunk's index within the object, starting at 0.</param>
    public (long Start, int Length) PieceOf(int piece)
    {
        var start = (long)piece * EdgeLayout.PieceBytes;
        return (start, (int)Math.Min(EdgeLayout.PieceBytes, Object.Bytes - start));
    }
}

/// <summary>
/// Maps objects to the chunks of an edge copy. The layout follows from the catalogue alone, so writer and reader share no table: segments
/// and initialization segments in the catalogue's order, each cut into pieces. No chunk holds parts of two objects, so a read never fetches
/// unneeded data.
/// </summary>
public static class EdgeLayout
{
    /// <summary>The size of a chunk in the V-Stack API.</summary>
    public const int PieceBytes = 2 << 20;

    /// <summary>
    /// The maximum number of chunks, about three hours of five tracks. Their manifest is close to the 32 MiB that readers accept.
    /// </summary>
    public const int MaxPieces = 12_000;

    /// <summary>
    /// The maximum size of an object, which is held in memory while it is placed. The highest rendition stays far below it.
    /// </summary>
    public const long MaxObjectBytes = 128L << 20;

    /// <summary>
    /// Lays out a catalogue's objects, except poster and storyboard: they are small, and no stream waits for them. AV1 and HDR are left
    /// out if they do not fit, so that optimising costs no video its copy.
    /// </summary>
    public static IReadOnlyList<EdgePlace> Of(Catalogue catalogue) =>
        Place(catalogue) is var all && Fits(all) ? all : Place(catalogue with { Alternatives = null });

    public static bool Fits(IReadOnlyList<EdgePlace> places) =>
        places.Sum(place => (long)place.Count) <= MaxPieces && places.All(place => place.Object.Bytes <= MaxObjectBytes);

    private static List<EdgePlace> Place(Catalogue catalogue)
    {
        List<EdgePlace> places = [];
        var next = 0;
        foreach (var stored in catalogue.Tracks.SelectMany(track => track.Segments.Select(segment => segment.Object).Prepend(track.Init)))
        {
            places.Add(new(stored, next));
            next += places[^1].Count;
        }

        return places;
    }
}
