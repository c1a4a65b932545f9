using VideoPlatform.ServiceDefaults.Languages;

namespace Web.Tests.Languages;

public sealed class PoFileTests
{
    private const string Polish = """
        #, fuzzy
        msgid ""
        msgstr "Plural-Forms: nplurals=3; plural=(n==1 ? 0 : n%10>=2 && n%10<=4 && (n%100<12 "
        "|| n%100>14) ? 1 : 2);\n"

        #, fuzzy
        #~ msgid "Obsolete"
        #~ msgstr "Stary"

        msgid "{0} video"
        msgid_plural "{0} videos"
        msgstr[0] "{0} film"
        msgstr[1] "{0} filmy"
        msgstr[2] "{0} filmów"

        msgid "12,345.6"
        msgstr "12 345,6"

        #, fuzzy
        msgid "Guessed"
        msgstr "Zgadnięty"

        msgid "Empty"
        msgstr ""
        """;

    private readonly Random _random = RunOrder.NewRandom();

    [Theory]
    [InlineData("{0} video|{0} videos", 1, "1 film")]
    [InlineData("{0} video|{0} videos", 12, "12 filmów")]
    [InlineData("{0} video|{0} videos", 10_022, "10 022 filmy")]
    [InlineData("{0} day|{0} days", 1, "1 day")]
    [InlineData("{0} day|{0} days", 1.5, "1,5 days")]
    [InlineData("By {0}", "a|{0}", "By a|{0}")]
    [InlineData("Guessed", 0, "Guessed")]
    [InlineData("Empty", 0, "Empty")]
    public void One_file_gives_a_language_its_plurals_and_numbers(string english, object value, string expected) =>
        Assert.Equal(expected, new Language("pl", PoFile.Read(Polish)).Say(english, value));

    [Fact]
    public void A_text_is_read_however_an_editor_wraps_and_saves_it()
    {
        for (var round = 0; round < 500; round++)
        {
            var text = _random.GetString("aé \u00A0\"\\\n#n{0}", _random.Next(1, 40));
            var lines = text.Chunk(_random.Next(1, 20))
                .Select(part => $"\"{new string(part).Replace("\\", "\\\\").Replace("\"", "\\\"").Replace("\n", "\\n")}\" ");
            var file = string.Join(round % 2 == 0 ? "\n" : "\r\n", ["\uFEFF#: a.ts b.cs", "msgid \"key\"", "msgstr \"\"", .. lines]);

            var entry = Assert.Single(PoFile.Read(file));
            Assert.Equal(["key", text, "a.ts", "b.cs"], (string[])[entry.English, .. entry.Forms, .. entry.Sources]);
        }
    }

    [Fact]
    public void A_repeated_text_is_refused() =>
        Assert.Throws<FormatException>(() => new Language("pl", PoFile.Read($"{Polish}\n\n{Polish}")));

    [Fact]
    public void A_damaged_file_works_or_is_refused_with_a_reason()
    {
        for (var round = 0; round < 2000; round++)
        {
            var at = _random.Next(Polish.Length - 9);
            var damaged = Polish.Remove(at, _random.Next(9)).Insert(at, _random.GetString("\"\\\n()?:%0n", _random.Next(3)));
            var failure = Record.Exception(() => new Language("pl", PoFile.Read(damaged)).Say("{0} video|{0} videos", round));
            Assert.True(failure is null or FormatException, $"{failure}\n{damaged}");
        }
    }
}
