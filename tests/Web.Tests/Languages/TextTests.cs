using System.Text.RegularExpressions;
using VideoPlatform.ServiceDefaults.Languages;

namespace Web.Tests.Languages;

/// <summary>The sources, the template and the translations have the same texts.</summary>
public sealed class TextTests
{
    public static TheoryData<string> Translations =>
        [.. SiteLanguages.Offered.Except([SiteLanguages.English]).Select(language => language.Tag)];

    [Fact]
    public void The_template_has_the_texts_of_the_sources()
    {
        var (file, template) = (Repository.PathOf("VideoPlatform.ServiceDefaults/Translations/texts.pot"), TextTemplate.Write());
        if (Environment.GetEnvironmentVariable("UPDATE_TEXTS") == "1")
        {
            File.WriteAllText(file, template);
        }

        Assert.Equal(template, File.ReadAllText(file));
        // gettext's tools know a text by its singular alone.
        AssertNone(
            from same in PoFile.Read(template).CountBy(entry => entry.English.Split('|')[0])
            where same.Value > 1
            select $"Has different plurals, or also none: {same.Key}"
        );
    }

    [Fact]
    public void The_API_still_says_what_the_pages_translate() =>
        AssertNone(
            from api in TextTemplate.ApiTexts()
            let pieces = Regex.Split(api.Text.Replace("\"", "\\\""), @"\{\d\}").Select(Regex.Escape)
            where !Regex.IsMatch(TextTemplate.SourceOf(api.File), $"\" ?{string.Join(@"\{[^{}]+\}", pieces)} ?[\"{{]")
            select $"Correct api-texts.txt, because {api.File} no longer has: {api.Text}"
        );

    [Theory]
    [MemberData(nameof(Translations))]
    public void A_language_has_every_text_with_its_forms_and_placeholders(string tag)
    {
        var language = SiteLanguages.Find(tag)!;
        var plurals = Enumerable.Range(0, 200).Append(1_000_000).Max(count => language.FormOf(count)) + 1;
        var texts = SiteLanguages.Template.Select(entry => entry.English).ToList();
        AssertNone(
            from text in texts
            let forms = language.Texts.GetValueOrDefault(text, [])
            where forms.Count < (text.Contains('|') ? plurals : 1) || forms.Any(form => !PlacesOf(form).SetEquals(PlacesOf(text)))
            select $"{text} => {string.Join('|', forms)}"
        );
        AssertNone(language.Texts.Keys.Except([.. texts, ""]).Select(text => $"No longer used: {text}"));
        Assert.All(texts.Where(text => text.Contains("{0:d ")), text =>
            Assert.Contains("27", language.Say(text, new DateTime(2030, 3, 27)))
        );
    }

    private static HashSet<string> PlacesOf(string text) => [.. Regex.Matches(text, @"\{\w+[:}]").Select(place => place.Value)];

    private static void AssertNone(IEnumerable<string> faults)
    {
        var report = string.Join('\n', faults.Take(30));
        Assert.True(report.Length == 0, report);
    }
}
