namespace VideoPlatform.Client;

/// <param name="LogoUrl">A path on the platform.</param>
public sealed record SiteInfo(
    string Name,
    string? AccentColor = null,
    string? FrontPageText = null,
    string? ImprintUrl = null,
    string? PrivacyUrl = null,
    string? TermsUrl = null,
    string? LogoUrl = null
)
{
    /// <summary>True if a learning platform is connected.</summary>
    public bool? HasLti { get; init; }
}

/// <summary>Null leaves a field as it is, and an empty string restores its default.</summary>
public sealed record SiteEdit(
    string? Name = null,
    string? AccentColor = null,
    string? FrontPageText = null,
    string? ImprintUrl = null,
    string? PrivacyUrl = null,
    string? TermsUrl = null
);

/// <param name="Registration">open, invite or closed.</param>
/// <param name="IsRegistrationFixed">Whether the server's configuration sets it.</param>
/// <param name="Done">The first steps that are done, of look, registration, mail, class and backup.</param>
public sealed record SetupInfo(
    string Registration,
    bool IsRegistrationFixed,
    bool KeepsProgress,
    bool ShowsChecklist,
    IReadOnlyList<string> Done
);

/// <summary>Null leaves a field as it is.</summary>
public sealed record SetupEdit(string? Registration = null, bool? KeepsProgress = null, bool? ShowsChecklist = null);
