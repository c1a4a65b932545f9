using Live.Ingest.MediaMtx;
using Live.Ingest.Rtmp;
using static Live.Tests.Rtmp.Messages;

namespace Live.Tests.Protocols;

public sealed class InBandParameterTests
{
    /// <summary>A key frame in which XX is a byte of the parameters, and another frame.</summary>
    public static TheoryData<string, string> Frames { get; } =
        new()
        {
            { "1701000000 00000005 6742C00AXX 00000002 68CE 00000002 6588", "2701000000 00000002 419A" },
            { "8368766331 00000002 4001 00000005 42010101XX 00000002 4401 00000002 2601", "8168766331 000028 00000002 0201" },
            { "8361763031 1200 0A0200XX 320110", "8361763031 1200 320130" },
        };

    [Theory]
    [MemberData(nameof(Frames))]
    public void A_header_precedes_the_first_key_frame_and_each_one_with_other_parameters(string key, string other)
    {
        InBandParameters parameters = new();
        RtmpMessage[] tags = [Tag("1700000000 01"), Tag(other), Tag(key), Tag(other), Tag(key), Tag(key, "BB")];
        var sent = Array.ConvertAll(tags, parameters.Apply);
        Assert.Equal(["", "", "11", "2", "1", "11"], sent.Select(each => string.Concat(each.Select(tag => (tag.Body.Span[0] >> 4) & 7))));
        Assert.Contains((byte)0xBB, sent[^1][0].Body.ToArray());
    }

    [Theory]
    [MemberData(nameof(Frames))]
    public void A_damaged_frame_is_dropped_or_keeps_its_content(string key, string other)
    {
        var (random, parameters) = (RunOrder.NewRandom(), new InBandParameters());
        for (var i = 0; i < 2000; i++)
        {
            var body = Damage(Tag(i % 4 == 0 ? other : key).Body.ToArray(), random);
            Assert.All(parameters.Apply(new(RtmpType.Video, 1, 0, body)).TakeLast(1), tag =>
                Assert.Equal(body[1..], tag.Body[1..].ToArray())
            );
        }
    }

    private static RtmpMessage Tag(string hex, string value = "AA") => Video(0, hex.Replace("XX", value, StringComparison.Ordinal), 0);
}
