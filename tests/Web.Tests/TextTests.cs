using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Web.Tests;

/// <summary>Every text of the pages is in the resource file, which a translator copies.</summary>
public sealed partial class TextTests
{
    [Fact]
    public void The_resource_file_has_the_texts_that_pages_use()
    {
        var file = Repository.PathOf("VideoPlatform.Web/Texts/Components.UiTexts.resx");
        var used = Repository
            .Files(".razor", ".cs", ".js", ".ts")
            .Where(path => path.StartsWith("VideoPlatform.Web/", StringComparison.Ordinal))
            .Where(path => !path.Contains("/wwwroot/", StringComparison.Ordinal)) // bundles of the scripts
            .SelectMany(path => Used().Matches(File.ReadAllText(Repository.PathOf(path))))
            .Select(match => match.Groups["text"].Value)
            .Distinct(StringComparer.Ordinal)
            .Order(StringComparer.Ordinal)
            .ToList();
        if (Environment.GetEnvironmentVariable("UPDATE_TEXTS") == "1")
        {
            XElement Header(string name, string value) => new("resheader", new XAttribute("name", name), new XElement("value", value));
            new XElement(
                "root",
                Header("resmimetype", "text/microsoft-resx"),
                Header("version", "2.0"),
                Header("reader", "System.Resources.ResXResourceReader, System.Windows.Forms"),
                Header("writer", "System.Resources.ResXResourceWriter, System.Windows.Forms"),
                used.Select(text => new XElement("data", new XAttribute("name", text), new XElement("value", text)))
            ).Save(file);
        }

        Assert.Equal(used, XElement.Load(file).Elements("data").Select(data => (string)data.Attribute("name")!));
    }

    /// <summary>T["..."] in pages, Text("..."), Say("...") and Done("...") in code, t('...') in scripts.</summary>
    [GeneratedRegex("\\b(?:T\\[|(?:Text|Say|Done)[(])\\s*\"(?<text>[^\"]+)\"|\\bt[(]'(?<text>[^']+)'", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex Used();
}
