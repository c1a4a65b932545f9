namespace Captions.Tests;

public sealed class NameTests
{
    [Fact]
    public void Any_name_gives_a_valid_tag_or_none()
    {
        var random = RunOrder.NewRandom();
        string[] pieces = [".", " ", "-", "_", "(", ")", "]", "en", "hi", "x", "BR", "2", "sdh", "forced", ".descriptions", "German", "é"];
        CaptionPairing pairing = new(["a.mp4", "a].mp4"]);
        for (var round = 0; round < 5000; round++)
        {
            var name = $"a{string.Concat(random.GetItems(pieces, random.Next(7)))}.srt";
            Assert.All([pairing.Find(name).Language, CaptionSuffix.LanguageOf(name)], tag =>
                Assert.Equal(tag, LanguageTags.Normalize(tag), ignoreCase: true)
            );
        }
    }

    [Theory]
    [InlineData("bul", "bg", "Български")]
    [InlineData("CAT", "ca", "Català")]
    [InlineData("wel_gb", "cy-GB", "Cymraeg (GB)")]
    [InlineData("iw", "he", "עברית")]
    [InlineData("fil", "fil", "Filipino")]
    public void A_code_gives_the_shortest_tag_and_the_own_name(string code, string tag, string name) =>
        Assert.Equal((tag, name), (LanguageTags.Normalize(code), LanguageTags.NameOf(tag)));

    [Theory]
    [InlineData("talk.en.default.srt", "en")]
    [InlineData("talk.es.hi.srt", "es-x-sdh")]
    [InlineData("talk.hi.srt", "hi")]
    [InlineData("talk.forced.it.srt", "it-x-forced")]
    [InlineData("talk.pt_BR.Descriptions.vtt", "pt-BR-x-describe")]
    [InlineData("talk.en-x-describe.vtt", "en-x-describe")]
    [InlineData("talk (German).srt", "de")]
    [InlineData("talk.English - SDH.srt", "en-x-sdh")]
    [InlineData("talk.Chinese (Simplified).ttml", "zh-Hans")]
    [InlineData("talk_Francais.sbv", "fr")]
    [InlineData("talk.Icelandic.srt", "is")]
    [InlineData("talk.en-x-sdh.vtt", "en-x-sdh")]
    [InlineData("talk.en-orig.vtt", "en")]
    [InlineData("talk.en.2.srt", "en-x-2")]
    [InlineData("talk_EN.srt", "en")]
    [InlineData("talk_VI.srt", "vi")]
    [InlineData("talk HI.srt", "hi")]
    [InlineData("talk-Bg.srt", "bg")]
    [InlineData("talk_cat.srt", "ca")]
    [InlineData("talk.en-auto.srt", "en")]
    [InlineData("talk_vie.srt", "vi")]
    [InlineData("talk_IND.sdh.srt", "id-x-sdh")]
    [InlineData("talk_fil.srt", "fil")]
    [InlineData("talk.ko-Kore.srt", "ko-Kore")]
    [InlineData("talk.iu-Cans.srt", "iu-Cans")]
    [InlineData("talk.be-tarask.srt", "be-tarask")]
    [InlineData("talk.zh-nan.srt", "zh-nan")]
    [InlineData("talk.zh-yue.srt", "zh-yue")]
    [InlineData("talk May.srt", null)]
    [InlineData("talk II.srt", null)]
    [InlineData("talk QA.srt", null)]
    [InlineData("talk.old.srt", null)]
    [InlineData("talk.bak.srt", null)]
    [InlineData("talk.my-notes.srt", null)]
    [InlineData("talk (2).srt", null)]
    [InlineData("a [b].de-en-US.vtt", "de", "a [b].webm")]
    [InlineData("a [b].pt-BR.vtt", "pt-BR", "a [b].webm")]
    [InlineData("a [0123456789ab].qa.vtt", "qa", "a [0123456789ab].mp4")]
    [InlineData("\u00DCbung.de.srt", "de", "U\u0308bung.mp4")]
    [InlineData("GMT20260301-101500_Recording.transcript.vtt", "und", "GMT20260301-101500_Recording_640x360.mp4")]
    [InlineData("GMT20260301-101500_Recording.cc.vtt", "und-x-cc", "GMT20260301-101500_Recording_gallery_640x360.mp4")]
    public void Captions_are_paired_only_with_a_real_language(string captions, string? language, string video = "talk.mp4")
    {
        var pair = new CaptionPairing([video, "talk 2.mp4"]).Find(captions);
        Assert.Equal((video, language), (Assert.Single(pair.Videos), pair.Language));
    }
}
