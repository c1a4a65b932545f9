using Microsoft.AspNetCore.Http;

namespace VideoPlatform.ServiceDefaults.Languages;

/// <summary>The languages in the folder <c>Translations</c>, and the choice among them.</summary>
public static class SiteLanguages
{
    private const int MaxAccepted = 20;

    /// <summary>Every English text, with the files that use it.</summary>
    public static IReadOnlyList<PoEntry> Template { get; } = [.. Read("texts.pot").Where(entry => entry.English.Length > 0)];

    public static Language English { get; } = new("en", []);

    /// <summary>What people can choose.</summary>
    public static IReadOnlyList<Language> Offered { get; } =
    [
        .. typeof(SiteLanguages)
            .Assembly.GetManifestResourceNames()
            .Where(file => Path.GetExtension(file) == ".po")
            .Select(file => new Language(Path.GetFileNameWithoutExtension(file), Read(file)))
            .Append(English)
            .OrderBy(language => language.Tag, StringComparer.Ordinal),
    ];

    public static Language? Find(string? tag) =>
        Offered.FirstOrDefault(language => language.Tag.Equals(tag, StringComparison.OrdinalIgnoreCase));

    /// <summary><c>de-AT</c> and <c>de_at</c> get any German if there is none for Austria.</summary>
    public static Language? NearestTo(string tag) =>
        Find(tag.Replace('_', '-')) ?? Offered.FirstOrDefault(language => PrimaryOf(language.Tag) == PrimaryOf(tag));

    /// <summary>Chooses by <c>Accept-Language</c>.</summary>
    /// <returns>Null if the request accepts none of the languages.</returns>
    public static Language? AcceptedBy(HttpRequest request) =>
        request
            .GetTypedHeaders()
            .AcceptLanguage.Take(MaxAccepted)
            .Where(range => range.Quality is not 0)
            .OrderByDescending(range => range.Quality ?? 1)
            .Select(range => NearestTo($"{range.Value}"))
            .FirstOrDefault(language => language is not null);

    private static string PrimaryOf(string tag) => tag.Split('-', '_')[0].ToLowerInvariant();

    private static IReadOnlyList<PoEntry> Read(string file)
    {
        using StreamReader reader = new(typeof(SiteLanguages).Assembly.GetManifestResourceStream(file)!);
        return PoFile.Read(reader.ReadToEnd());
    }
}
