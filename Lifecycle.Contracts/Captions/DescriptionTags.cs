namespace Lifecycle.Contracts.Captions;

/// <summary>
/// A track with a tag such as <c>en-x-describe</c> says what the video shows, for a player to speak. It is stored, trimmed and exported
/// like captions, but is never offered or counted as captions.
/// </summary>
public static class DescriptionTags
{
    public const string Suffix = "-x-describe";

    public static bool Matches(string tag) => tag.EndsWith(Suffix, StringComparison.Ordinal);

    /// <summary>Returns the tag of a language's descriptions.</summary>
    public static string Of(string language) => LanguageOf(language) + Suffix;

    public static string LanguageOf(string tag) => tag.Split("-x-")[0];
}
