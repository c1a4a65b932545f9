using Storage.Protocol.Chunks;

namespace Storage.Tests.Chunks;

public sealed class NodeUrlTests
{
    [Theory]
    [InlineData("http://localhost:8091", true)]
    [InlineData("https://node.example/base", true)]
    [InlineData("file:///etc/passwd", false)]
    [InlineData("gopher://localhost", false)]
    [InlineData("http://user:secret@localhost", false)]
    [InlineData("http://localhost/?q=", false)]
    [InlineData("http://localhost/#part", false)]
    [InlineData("localhost:8091", false)]
    [InlineData("", false)]
    [InlineData(null, false)]
    public void Only_plain_http_addresses_are_asked(string? url, bool isAllowed) => Assert.Equal(isAllowed, NodeUrl.IsAllowed(url));

    [Theory]
    [InlineData("HTTP://Node-1:80/", "http://node-1")]
    [InlineData("https://node-1:8443/a/../base//", "https://node-1:8443/base")]
    [InlineData("ftp://node-1", null)]
    public void A_node_has_one_stored_address_however_it_is_spelled(string text, string? stored) =>
        Assert.Equal((stored is not null, stored), (NodeUrl.TryNormalize(text, out var url), url));

    [Theory]
    [InlineData(512, true, true)]
    [InlineData(513, false, true)]
    [InlineData(2048, false, true)]
    [InlineData(2049, false, false)]
    public void A_long_address_is_not_stored_and_a_longer_one_not_asked(int characters, bool isStored, bool isAsked)
    {
        var url = "http://node-1/".PadRight(characters, 'a');

        Assert.Equal((isStored, isAsked), (NodeUrl.TryNormalize(url, out _), NodeUrl.IsAllowed(url)));
    }

    [Fact]
    public void A_chunk_is_below_the_path_of_its_node() =>
        Assert.Equal("https://node-1/base/chunk/c-1", NodeUrl.OfChunk("https://node-1/base/", "c-1").AbsoluteUri);

    [Theory]
    [InlineData("http://node-1", "../admin")]
    [InlineData("http://node-1", "c?delete")]
    [InlineData("http://node-1", "c\n")]
    [InlineData("http://node-1", "")]
    [InlineData("http://node-1/admin?", "c")]
    public void A_manifest_cannot_point_at_another_route(string node, string chunkId) =>
        Assert.Throws<InvalidDataException>(() => NodeUrl.OfChunk(node, chunkId));
}
