using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using VideoPlatform.ServiceDefaults;

namespace VideoPlatform.Web.Languages;

/// <summary>Serves the translations that <c>client/texts.js</c> needs, as a file that browsers keep.</summary>
internal static class ScriptTexts
{
    /// <summary>Scripts get the plural rule as a table. Above 100, only the last two digits of a count matter.</summary>
    private const int PluralCounts = 200;

    private static readonly ConcurrentDictionary<Language, (byte[] Script, string Version)> _files = new();

    public static string AddressOf(Language language) => $"/web/texts/{language.Tag}?v={_files.GetOrAdd(language, Write).Version}";

    public static void MapScriptTexts(this WebApplication app)
    {
        app.MapGet("/web/texts/{tag}", Serve).AllowHead().ShortCircuit(); // neither needs the session
        app.MapGet("/web/translation", (string text) => Results.Json(PageLanguage.Current.Translate(text))).ShortCircuit();
    }

    private static IResult Serve(HttpResponse response, string tag, string? v)
    {
        if (PageLanguage.Find(tag) is not { } language)
        {
            return Results.NotFound();
        }

        var (script, version) = _files.GetOrAdd(language, Write);
        response.Headers.CacheControl = v == version ? "public, max-age=31536000, immutable" : "no-store";
        return Results.Bytes(script, "text/javascript");
    }

    private static (byte[] Script, string Version) Write(Language language)
    {
        var texts = SiteLanguages
            .Template.Where(entry => entry.Sources.Any(file => Path.GetExtension(file) is ".js" or ".ts"))
            .Where(entry => language.Texts.ContainsKey(entry.English))
            .ToDictionary(entry => entry.English, entry => language.Texts[entry.English], StringComparer.Ordinal);
        var plurals = Enumerable.Range(0, PluralCounts).Select(count => language.FormOf(count));
        var script = Encoding.UTF8.GetBytes($"globalThis.translations = {JsonSerializer.Serialize(new { texts, plurals })};");
        return (script, Convert.ToHexStringLower(SHA256.HashData(script))[..10]);
    }
}
