using System.ComponentModel.DataAnnotations;

namespace VideoPlatform.ServiceDefaults;

/// <summary>Section <c>Oidc</c>: single sign-on. The web client runs the code flow, and Upload.Api verifies its result.</summary>
public sealed class OidcOptions : IValidatableObject
{
    public const string Section = "Oidc";

    /// <summary>Google documents its tokens' issuer in this form too. Its discovery document has the one with https://.</summary>
    public const string BareGoogleIssuer = "accounts.google.com";

    /// <summary>The provider's issuer URL. Empty: no single sign-on.</summary>
    public string Authority { get; set; } = "";

    public string ClientId { get; set; } = "";

    /// <summary>Only the web client needs it.</summary>
    public string ClientSecret { get; set; } = "";

    public string Scopes { get; set; } = "openid email profile";

    /// <summary>Names the provider on the sign-in button.</summary>
    public string Name { get; set; } = "";

    /// <summary>The claim whose values name a person's groups. Empty: signing in changes no membership.</summary>
    public string GroupsClaim { get; set; } = "";

    /// <summary>A claim's name, or a path such as <c>realm_access.roles</c>. Empty: <c>roles</c>.</summary>
    public string RolesClaim { get; set; } = "";

    /// <summary>Values of the claim, separated by commas.</summary>
    public string AdminRoles { get; set; } = "";

    public string UserRoles { get; set; } = "";

    public string ViewerRoles { get; set; } = "";

    /// <summary>Admits everyone whom the provider signs in, with this role unless the claim gives another.</summary>
    [RegularExpression("viewer|user", ErrorMessage = "Oidc:DefaultRole must be viewer, user or empty.")]
    public string DefaultRole { get; set; } = "";

    /// <summary>Takes the provider's addresses as verified. Safe only if its users cannot choose theirs.</summary>
    public bool TrustEmails { get; set; }

    /// <summary>Leaves the second factor to the provider: its sign-in needs no code here, and none has to be set up.</summary>
    public bool TrustSecondFactor { get; set; }

    public bool IsEnabled => Authority.Length > 0;

    public bool RequiresHttps => !(Uri.TryCreate(Authority, UriKind.Absolute, out var url) && url is { Scheme: "http", IsLoopback: true });

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (IsEnabled && RequiresHttps && !(Uri.TryCreate(Authority, UriKind.Absolute, out var url) && url.Scheme == Uri.UriSchemeHttps))
        {
            yield return new("Oidc:Authority must be an https URL. http is allowed only on loopback.");
        }

        if (IsEnabled != ClientId.Length > 0)
        {
            yield return new("Set both Oidc:Authority and Oidc:ClientId, or neither.");
        }
    }
}
