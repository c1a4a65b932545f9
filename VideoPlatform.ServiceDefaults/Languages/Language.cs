using System.Globalization;
using System.Text.RegularExpressions;

namespace VideoPlatform.ServiceDefaults.Languages;

/// <summary>
/// The texts, plural rule and formats of a language. All come from its PO file, so no ICU is needed, and the current culture stays
/// invariant for what programs read. A text without a translation stays English.
/// </summary>
public sealed partial class Language
{
    private readonly Func<long, long> _plural;
    private readonly CultureInfo _formats = (CultureInfo)CultureInfo.InvariantCulture.Clone();

    public Language(string tag, IEnumerable<PoEntry> entries)
    {
        Tag = tag;
        PoEntry[] translated = [.. entries.Where(each => each.Forms.Count > 0)];
        if (translated.CountBy(each => each.English, StringComparer.Ordinal).FirstOrDefault(each => each.Value > 1).Key is { } repeated)
        {
            throw new FormatException($"{tag}.po has msgid \"{repeated}\" more than once. Keep one.");
        }

        Texts = translated.ToDictionary(each => each.English, each => each.Forms, StringComparer.Ordinal);
        var header = Texts.GetValueOrDefault("")?[0] ?? "";
        _plural = PluralRule.Parse(header.Split("plural=") is [_, var rule] ? rule.Split(';', '\n')[0] : "n != 1");

        // Translators: the name of your language, in that language.
        Name = Say("English");
        // Translators: this number with your separators.
        if (Say("12,345.6").Split(["12", "345", "6"], StringSplitOptions.None) is not ["", var group, [_] point, ""])
        {
            throw new FormatException($"{tag}.po must translate 12,345.6 with the same digits.");
        }

        (_formats.NumberFormat.NumberGroupSeparator, _formats.NumberFormat.NumberDecimalSeparator) = (group, point);
        // Translators: as they are written in a date.
        var months = Say("January,February,March,April,May,June,July,August,September,October,November,December");
        var shortMonths = Say("Jan,Feb,Mar,Apr,May,Jun,Jul,Aug,Sep,Oct,Nov,Dec");
        var dates = _formats.DateTimeFormat;
        dates.MonthNames = dates.MonthGenitiveNames = $"{months},".Split(',', StringSplitOptions.TrimEntries); // .NET has 13 months
        dates.AbbreviatedMonthNames = dates.AbbreviatedMonthGenitiveNames = $"{shortMonths},".Split(',', StringSplitOptions.TrimEntries);
    }

    /// <summary>The BCP 47 tag, which is also the name of the file.</summary>
    public string Tag { get; }

    public string Name { get; }

    /// <summary>The translated forms of each English text.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<string>> Texts { get; }

    /// <summary>Matches <c>{0}</c>, and <c>{0:d MMM}</c> with a .NET format.</summary>
    [GeneratedRegex(@"\{(?<index>[0-9])(:(?<format>[^{}]+))?\}", RegexOptions.ExplicitCapture, 1000)]
    public static partial Regex Placeholder { get; }

    public int FormOf(long count) => (int)_plural(count);

    /// <summary>Translates a text and fills in its values.</summary>
    /// <param name="english">If the first value is a count: <c>{0} video|{0} videos</c>.</param>
    public string Say(string english, params object?[] values)
    {
        var translated = english.Length > 0 ? Texts.GetValueOrDefault(english) : null;
        if (values.Length == 0)
        {
            return translated?[0] ?? english;
        }

        var forms = translated ?? english.Split('|');
        var count = long.TryParse($"{values[0]}", CultureInfo.InvariantCulture, out var whole) ? whole : 2; // a fraction takes a plural
        var form = translated is not null ? FormOf(count) : Convert.ToInt32(count != 1);
        return Placeholder.Replace(forms[Math.Clamp(form, 0, forms.Count - 1)], place =>
            Write(values.ElementAtOrDefault(place.Groups["index"].Value[0] - '0'), place.Groups["format"].Value)
        );
    }

    /// <summary>Writes a number or a date for people to read.</summary>
    public string Write(object? value, string format = "") =>
        value switch
        {
            int or long or double or decimal when format.Length == 0 => Write(value, "#,0.####"),
            IFormattable formattable => formattable.ToString(format, _formats),
            _ => $"{value}",
        };
}
