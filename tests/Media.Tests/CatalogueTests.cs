using Lifecycle.Contracts.Media;
using static Media.Tests.TestCatalogues;

namespace Media.Tests;

/// <summary>Where the objects of a version are found.</summary>
public sealed class CatalogueTests
{
    private const int Piece = EdgeLayout.PieceBytes;

    private static readonly StoredObject _any = Stored("any");

    [Fact]
    public void A_segment_id_finds_its_own_object_or_none()
    {
        var catalogue = Part(Video("720p", 1280, segments: 2), Sound(segments: 2, lease: 2));

        Assert.Equal("1/1", catalogue.Find(new(1, "720p", 1))?.Key);
        Assert.Equal("2/init", catalogue.Find(new(1, "audio", null))?.Key);
        Assert.All((SegmentId[])[new(2, "720p", 0), new(1, "480p", 0), new(1, "720p", 2)], id => Assert.Null(catalogue.Find(id)));
        Assert.Equal(
            ["1/init", "1/0", "1/1", "2/init", "2/0", "2/1", "any"],
            (catalogue with { Poster = _any }).Objects.Select(stored => stored.Key)
        );
    }

    /// <summary>Writer and reader share this code, so a round trip would not notice a change that breaks existing copies.</summary>
    [Fact]
    public void The_layout_of_an_edge_copy_never_changes()
    {
        var video = Video("720p", 1280, segments: 3);
        long[] sizes = [Piece, Piece + 1, 1];
        video = video with
        {
            Segments = [.. video.Segments.Zip(sizes, (segment, bytes) => segment with { Object = segment.Object with { Bytes = bytes } })],
        };

        var places = EdgeLayout.Of(Part(video, Sound(segments: 1, lease: 2)));

        Assert.Equal(
            ["1/init 0 1", "1/0 1 1", "1/1 2 2", "1/2 4 1", "2/init 5 1", "2/0 6 1"],
            places.Select(place => $"{place.Object.Key} {place.First} {place.Count}")
        );
        Assert.Equal((0L, 2_097_152), places[2].PieceOf(0));
        Assert.Equal((2_097_152L, 1), places[2].PieceOf(1));
    }

    [Theory]
    [InlineData(2, 9)]
    [InlineData(EdgeLayout.MaxPieces, 6)]
    public void An_edge_copy_has_AV1_only_if_that_fits(int segments, int objects)
    {
        var catalogue = Part(Video("720p", 1280, segments: 2), Sound(segments: 2, lease: 2));
        Assert.Equal(objects, EdgeLayout.Of(catalogue with { Alternatives = [Video("720p-av1", 1280, segments)] }).Count);
    }

    [Theory]
    [InlineData(EdgeLayout.MaxPieces - 1, 1, true)]
    [InlineData(EdgeLayout.MaxPieces, 1, false)]
    [InlineData(1, EdgeLayout.MaxObjectBytes, true)]
    [InlineData(1, EdgeLayout.MaxObjectBytes + 1, false)]
    public void An_edge_copy_has_a_limit_of_chunks_and_of_an_object_s_size(int smallObjects, long lastBytes, bool fits) =>
        Assert.Equal(
            fits,
            EdgeLayout.Fits([.. Enumerable.Repeat(new EdgePlace(_any, 0), smallObjects), new(_any with { Bytes = lastBytes }, 0)])
        );
}
