using Microsoft.Extensions.Localization;

namespace VideoPlatform.Web.Components;

/// <summary>The texts in the language of the request. Keys are the English texts: see docs/developing/translating.md.</summary>
public sealed class UiTexts : IStringLocalizer<UiTexts>
{
    /// <summary>Also translates a reason or a warning from the API.</summary>
    public LocalizedString this[string name] => new(name, PageLanguage.Current.Translate(name));

    public LocalizedString this[string name, params object[] arguments] => new(name, PageLanguage.Current.Say(name, arguments));

    public IEnumerable<LocalizedString> GetAllStrings(bool includeParentCultures) =>
        SiteLanguages.Template.Select(text => this[text.English]);
}

internal static class Marked
{
    /// <summary>Marks a text that is looked up later, so that it gets into the template. Returns it as it is.</summary>
    public static string Text(string english) => english;
}
