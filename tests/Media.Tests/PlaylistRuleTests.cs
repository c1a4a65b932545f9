namespace Media.Tests;

/// <summary>Tests the playlist rules. Each text breaks the named rule.</summary>
public sealed class PlaylistRuleTests
{
    private const string Media =
        "#EXTM3U\n#EXT-X-VERSION:7\n#EXT-X-INDEPENDENT-SEGMENTS\n#EXT-X-TARGETDURATION:6\n#EXT-X-MEDIA-SEQUENCE:0\n"
        + "#EXT-X-PLAYLIST-TYPE:VOD\n#EXT-X-MAP:URI=\"i.mp4\"\n#EXTINF:6.400000,\na.m4s\n#EXTINF:2.000000,\nb.m4s\n#EXT-X-ENDLIST\n";

    private const string Master =
        "#EXTM3U\n#EXT-X-VERSION:7\n#EXT-X-INDEPENDENT-SEGMENTS\n#EXT-X-MEDIA:TYPE=AUDIO,GROUP-ID=\"a\",NAME=\"One\",DEFAULT=YES,"
        + "LANGUAGE=\"und\",AUTOSELECT=YES,CHANNELS=\"2\",URI=\"1\"\n"
        + "#EXT-X-MEDIA:TYPE=AUDIO,GROUP-ID=\"a\",NAME=\"Two\",LANGUAGE=\"de\",CHANNELS=\"1\",URI=\"2\"\n"
        + "#EXT-X-MEDIA:TYPE=SUBTITLES,GROUP-ID=\"s\",NAME=\"English\",LANGUAGE=\"en\",URI=\"3\"\n"
        + "#EXT-X-STREAM-INF:BANDWIDTH=20,AVERAGE-BANDWIDTH=10,CODECS=\"avc1.64001f,mp4a.40.2\",RESOLUTION=640x360,FRAME-RATE=25.000,"
        + "AUDIO=\"a\"\nv\n#EXT-X-I-FRAME-STREAM-INF:BANDWIDTH=5,URI=\"i\"\n";

    private const string Live =
        "#EXTM3U\n#EXT-X-VERSION:7\n#EXT-X-INDEPENDENT-SEGMENTS\n#EXT-X-TARGETDURATION:2\n#EXT-X-DISCONTINUITY-SEQUENCE:0\n"
        + "#EXT-X-PART-INF:PART-TARGET=0.360\n#EXT-X-PART:DURATION=0.1,URI=\"1\",INDEPENDENT=YES\n#EXT-X-PART:DURATION=0.32,URI=\"2\"\n"
        + "#EXT-X-PART:DURATION=0.2,URI=\"3\"\n#EXTINF:0.62,\na.m4s\n";

    [Theory]
    [InlineData(Live, "0.32,", "0.30,", "4.4.4.9")]
    [InlineData(Live, "0.2,", "0.37,", "4.4.4.9")]
    [InlineData(Live, "#EXT-X-DISCONTINUITY-SEQUENCE:0\n", "", "Apple, 8.17")]
    [InlineData(Master, ",LANGUAGE=\"de\"", "", "Apple, 8.10")]
    [InlineData(Master, "English", "English (SDH)", "Apple, 4.5")]
    [InlineData(Media, "#EXTM3U\n", "", "4.1")]
    [InlineData(Media, "a.m4s", "a b.m4s", "4.1")]
    [InlineData(Media, "#EXT-X-ENDLIST", "#EXT-X-STREAM-INF:BANDWIDTH=1\nv", "4.1")]
    [InlineData(Media, "URI=\"i.mp4\"", "URI=\"i.mp4\",URI=\"j.mp4\"", "4.2")]
    [InlineData(Media, "#EXT-X-ENDLIST", "#EXT-X-ENDLIST\n#EXT-X-ENDLIST", "4.3")]
    [InlineData(Media, "VERSION:7", "VERSION:4", "4.3.1.2")]
    [InlineData(Media, "#EXTINF:2.000000,\n", "", "4.3.2.1")]
    [InlineData(Media, "6.400000", "6.500000", "4.3.3.1")]
    [InlineData(Media, "#EXT-X-ENDLIST\n", "", "4.3.3.5")]
    [InlineData(Master, ",NAME=\"Two\"", "", "4.3.4.1")]
    [InlineData(Master, ",CHANNELS=\"1\"", "", "4.3.4.1")]
    [InlineData(Master, "Two", "One", "4.3.4.1.1")]
    [InlineData(Master, "\nv\n", "\n", "4.3.4.2")]
    [InlineData(Master, "AUDIO=\"a\"", "AUDIO=\"b\"", "4.3.4.2")]
    [InlineData(Master, "25.000", "120.000", "Apple, video")]
    [InlineData(Master, ",RESOLUTION=640x360", "", "Apple, variants")]
    public void A_broken_rule_is_named(string text, string part, string instead, string source)
    {
        Assert.Empty(HlsRules.Check("whole", text));
        Assert.Contains(part, text, StringComparison.Ordinal);
        Assert.Contains(
            $"\n{source}:",
            Assert.ThrowsAny<Exception>(() => HlsRules.Check("broken", text.Replace(part, instead, StringComparison.Ordinal))).Message,
            StringComparison.Ordinal
        );
    }
}
