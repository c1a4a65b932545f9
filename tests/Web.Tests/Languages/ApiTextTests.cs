using System.Net;
using VideoPlatform.ServiceDefaults.Languages;
using VideoPlatform.Web.Languages;

namespace Web.Tests.Languages;

public sealed class ApiTextTests
{
    private static readonly Language _german = new(
        "de",
        [
            new("12,345.6", ["12.345,6"], []),
            new("The video lasts {0} s; at most {1} s are accepted.", ["Höchstens {1} s, nicht {0} s."], []),
            new("Not a video: the file is {0}.", ["Die Datei ist {0}."], []),
            new("a PDF document", ["ein PDF"], []),
            new("Line {0}: {1}", ["Zeile {0}: {1}"], []),
            new("The file is empty.", ["Leer."], []),
        ]
    );

    [Theory]
    [InlineData("The video lasts 90000.5 s; at most 86,400 s are accepted.", "Höchstens 86.400 s, nicht 90.000,5 s.")]
    [InlineData("Not a video: the file is a PDF document.", "Die Datei ist ein PDF.")]
    [InlineData("Line 7: The file is empty.", "Zeile 7: Leer.")]
    [InlineData("The file is empty. Not a video: the file is a PDF document. More.", "Leer. Die Datei ist ein PDF. More.")]
    [InlineData("Not a video: the file is a new kind.", "Leer. (Not a video: the file is a new kind.)")]
    public void A_refusal_is_translated_with_its_values(string detail, string expected)
    {
        VideoPlatformException refusal = new(HttpStatusCode.BadRequest, detail) { Code = "empty-file" };
        Assert.Equal((expected, detail), (_german.Explain(refusal), SiteLanguages.English.Explain(refusal)));
    }

    [Fact]
    public void Every_listed_text_is_recognized_with_any_numbers()
    {
        var (random, pseudo) = (RunOrder.NewRandom(), PseudoLocale.Find(PseudoLocale.Tag)!);
        foreach (var (_, text) in TextTemplate.ApiTexts())
        {
            object[] values = [.. Enumerable.Range(0, 6).Select(_ => random.Next() >> random.Next(31))];
            Assert.Equal(pseudo.Say(text, values), pseudo.Translate(SiteLanguages.English.Say(text, values)));
        }
    }
}
