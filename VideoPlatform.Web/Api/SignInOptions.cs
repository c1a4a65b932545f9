namespace VideoPlatform.Web.Api;

/// <param name="Sso">The identity provider's name, or null without single sign-on.</param>
public sealed record SignInOptions(string Registration, IReadOnlyList<string> EmailDomains, bool PasswordLogin, bool Mail, string? Sso)
{
    public const string Path = "/api/v1/auth/options";

    public static SignInOptions Default { get; } = new("open", [], true, false, null);

    public bool CanRegister => Registration == "open" && PasswordLogin;

    public bool IsOpenToAll => CanRegister && EmailDomains.Count == 0;

    /// <summary>An API of an earlier release, during an upgrade, lacks the route and has the defaults.</summary>
    internal static async Task<SignInOptions> ReadAsync(PlatformApi api) => await api.FindAsync<SignInOptions>(Path) ?? Default;
}
