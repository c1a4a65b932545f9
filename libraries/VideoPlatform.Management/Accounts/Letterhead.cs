using VideoPlatform.Management.Branding;
using VideoPlatform.ServiceDefaults.Languages;

namespace VideoPlatform.Management.Accounts;

/// <summary>What every mail says about the site, in its recipient's language.</summary>
/// <param name="Url">The site's address, without a final slash.</param>
/// <param name="Signature">Follows the text directly. It is empty if the site has neither a name nor legal links.</param>
public sealed record Letterhead(Language Language, string SiteName, string Url, string Signature);

public sealed class Letterheads(SiteStore site, IOptions<AccountOptions> accounts)
{
    /// <param name="tag">The recipient's language. Without a known one, the mail is in English.</param>
    public async Task<Letterhead> ForAsync(string? tag, CancellationToken ct)
    {
        var (settings, language) = (await site.GetAsync(ct), SiteLanguages.Find(tag) ?? SiteLanguages.English);
        var url = accounts.Value.PublicUrl.TrimEnd('/');
        return new(language, settings.Name ?? new Uri(url).Host, url, SignatureOf(settings, language));
    }

    public static string SignatureOf(SiteSettings site, Language language)
    {
        (string? Text, string? Value)[] lines =
        [
            (site.Name, site.Name),
            (language.Say("Imprint: {0}", site.ImprintUrl), site.ImprintUrl),
            (language.Say("Privacy: {0}", site.PrivacyUrl), site.PrivacyUrl),
            (language.Say("Terms: {0}", site.TermsUrl), site.TermsUrl),
        ];
        var text = string.Concat(lines.Where(line => line.Value is not null).Select(line => $"\n{line.Text}"));
        return text.Length > 0 ? $"\n\n-- {text}" : "";
    }
}
