namespace Captions.Tests;

public sealed class ReadingTests
{
    private const string First = "00:00:01,000 --> 00:00:02,500\n";
    private const string Second = "00:00:02,000 --> 00:00:04,000\n";
    private const string Vtt = $"WEBVTT\n\n{First}";
    private const string Ass = "[Events]\nDialogue: 0,0:00:01.00,0:00:02.50,Default,,0,0,0,,";

    internal static IReadOnlyList<Cue> Read(string file) => CaptionFile.Read(Encoding.UTF8.GetBytes(file), "en");

    [Theory]
    [InlineData($"1\n{First}42\n\n2\n{Second}b")]
    [InlineData($"{First}42\n\n{Second}b\n\u001A")]
    [InlineData($"{First}42\n{Second}b")]
    [InlineData($"1\n{First}42\n2\n{Second}b")]
    [InlineData($"A title\n\n1\n\n{First}\n42\n\n\n\n2\n\n{Second}\nb")]
    [InlineData($"7\n{Second}b\n\n8\n{Second}\n\uFEFF1\n{First}42")]
    [InlineData("0:0:1-->0:0:2.5 X1:40 X2:600\n42\n\n00:00:02:000 —> 00:04.000000\nb")]
    [InlineData($"WEBVTT - a\nKind: captions\n\nSTYLE\n::cue {{}}\n\nintro\n{First}42\n\nNOTE x\ny\n\n{Second} \nb")]
    [InlineData("[Events]\nFormat: End, Start, Text\nDialogue: 0:00:02.50,0:00:01.00,42\nComment: x\nDialogue: 0:00:04.00,0:00:02.00,b")]
    public void Untidy_files_give_the_same_cues(string file) => Assert.Equal([new(1000, 2500, "42"), new(2000, 4000, "b")], Read(file));

    [Theory]
    [InlineData(First, "<script>x</script> & List<T>", "&lt;script&gt;x&lt;/script&gt; &amp; List&lt;T&gt;")]
    [InlineData(First, "10:00 --> 11:00\n\na <b and c> d", "10:00 --&gt; 11:00\na &lt;b and c&gt; d")]
    [InlineData(First, "<I>a<b>b</i>c <font color=\"red\">d</font>", "<i>a<b>b</b></i><b>c d</b>")]
    [InlineData(First, @"{\an8}{x} {\alpha} C:\new", @"{x} {\alpha} C:\new", "line:0")]
    [InlineData(Vtt, "<v.loud Host>a<00:00:01.500><c> &lt;i&gt;</c>&#10;&#10;b", "<v Host>a &lt;i&gt;\nb</v>")]
    [InlineData("WEBVTT\n\n00:01.000 --> 00:02.500 region:r size:101% align:start align:end\n", "a", "a", "align:start")]
    [InlineData(Ass, @"{\i1\blur2}a,{\r}\N{note}<b>{\p1}m 0 0{\p0}\h\{c\} {", "<i>a,</i>\n&lt;b&gt; {c} {")]
    public void Text_stays_text(string head, string text, string expected, string settings = "") =>
        Assert.Equal([new(1000, 2500, expected, settings)], Read(head + text));

    [Theory]
    [InlineData("", 1)]
    [InlineData("<html>\nNot found", 1)]
    [InlineData($"1\n{First}a\n\n2\n00:00:0x,000 --> 00:00:04,000\nb", 6)]
    [InlineData($"1\n{First}a\n\n2\nb\n\n3\n{Second}c", 6)]
    [InlineData($"1\n{First}a\n\n2", 5)]
    [InlineData($"{First}a\n\n00:00:03,000 00:00:04,000\nb", 4)]
    [InlineData($"{Vtt}a\n\nid\nsoon --> later\nb", 7)]
    [InlineData("\r\r00:00:02,000 --> 00:00:01,000\ra", 3)]
    [InlineData("00:00:01,000 --> 00:61:00,000\na", 1)]
    [InlineData("00:00:01,000 --> 00:00:02,000 text on the same line", 1)]
    [InlineData($"{Ass}a\nDialogue: 0,0:00:01.00", 3)]
    [InlineData("[Events]\nFormat: Start, Text", 2)]
    public void A_refusal_names_the_line(string file, int line) =>
        Assert.Equal(line, Assert.Throws<CaptionFormatException>(() => Read(file)).Line);

    [Theory]
    [InlineData("en", 1252, "It’s 5 €")]
    [InlineData("fr", 1252, "À bientôt, cœur")]
    [InlineData("de", 850, "Grüße für Bären")]
    [InlineData("de", 10000, "Grüße für Bären")]
    [InlineData("pl", 1250, "Zażółć gęślą jaźń")]
    [InlineData("pl", 28592, "Zażółć gęślą jaźń")]
    [InlineData("cs", 1250, "Příliš žluťoučký kůň")]
    [InlineData("tr", 1254, "Günaydın, İş")]
    [InlineData("sr", 1250, "Dobro veče")]
    [InlineData("sr", 1251, "Добро вече")]
    [InlineData("ru", 1251, "Да")]
    [InlineData("ru", 1251, "ДОБРОЕ УТРО")]
    [InlineData("ru", 20866, "Сегодня мы поговорим о том, как растения получают энергию")]
    [InlineData("und", 1251, "Сегодня мы поговорим о том, как растения получают энергию")]
    [InlineData("en", 1251, "Сегодня мы поговорим о том, как растения получают энергию")]
    [InlineData("und", 1252, "Un café, s’il vous plaît")]
    [InlineData("el", 1253, "Άλλη μια καλημέρα")]
    [InlineData("he", 1255, "בוקר טוב")]
    [InlineData("ar", 1256, "صباح الخير")]
    [InlineData("ja", 932, "おはようございます")]
    [InlineData("ko", 949, "안녕하세요")]
    [InlineData("zh", 936, "早上好")]
    [InlineData("zh-TW", 950, "歡迎光臨")]
    [InlineData("en", 1250, "Dvořák", "windows-1250")]
    public void The_code_page_is_found(string language, int page, string text, string? charset = null)
    {
        var file = CodePagesEncodingProvider.Instance.GetEncoding(page)!.GetBytes(First + text);
        Assert.Equal(text, Assert.Single(CaptionFile.Read(file, language, charset)).Text);
    }

    [Fact]
    public void A_line_in_another_encoding_is_named()
    {
        byte[] file = [.. Encoding.UTF8.GetBytes($"{First}Grüße für\ncaf"), 0xE9];
        Assert.Equal(3, Assert.Throws<CaptionFormatException>(() => CaptionFile.Read(file, "de")).Line);
    }
}
