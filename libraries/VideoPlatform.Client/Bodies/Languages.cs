namespace VideoPlatform.Client;

/// <summary>The language of an account's pages and mails.</summary>
/// <param name="Language">A tag such as <c>de</c>, or null to follow the browser.</param>
public sealed record LanguageChoice(string? Language)
{
    public const string Path = "/api/v1/profile/language";
}
