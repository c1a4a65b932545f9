using System.Text.Json.Nodes;
using VideoPlatform.Management.Requests;

namespace VideoPlatform.Management.Branding;

/// <summary>Only `name` is always present.</summary>
/// <param name="LogoUrl">A path on this site, which changes with the logo.</param>
/// <param name="HasLti">True if a learning platform is connected.</param>
public sealed record SiteBody(
    string Name,
    string? AccentColor,
    string? FrontPageText,
    string? ImprintUrl,
    string? PrivacyUrl,
    string? TermsUrl,
    string? LogoUrl,
    bool? HasLti
);

/// <summary>An absent field stays as it is. Null or an empty string restores its default.</summary>
/// <param name="Name">Up to 100 characters.</param>
/// <param name="AccentColor">Such as `#0b6e4f`, with a contrast of at least 4.5 to white.</param>
/// <param name="FrontPageText">Plain text of up to 5,000 characters.</param>
/// <param name="ImprintUrl">An http or https address, like the other two links.</param>
public sealed record SitePatch(
    string? Name = null,
    [property: Field(FieldSyntax.Exact, "accent_colour")] string? AccentColor = null,
    string? FrontPageText = null,
    string? ImprintUrl = null,
    string? PrivacyUrl = null,
    string? TermsUrl = null
);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(SiteBody))]
[JsonSerializable(typeof(SitePatch))]
[JsonSerializable(typeof(JsonObject))]
internal sealed partial class SiteJson : JsonSerializerContext;
