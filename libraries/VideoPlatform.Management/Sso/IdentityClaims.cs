namespace VideoPlatform.Management.Sso;

/// <summary>What the provider says about a person.</summary>
/// <param name="Sources">The ID token's payload, then the UserInfo response if there is one.</param>
internal sealed record IdentityClaims(ExternalIdentity Identity, IReadOnlyList<JsonElement> Sources)
{
    private string? Email => ValuesOf("email").FirstOrDefault(each => each.Length > 0);

    /// <summary>Some providers send the boolean as a string. Entra ID has a claim of its own, which says that it owns the domain.</summary>
    public bool IsEmailVerified =>
        Sources.Any(source =>
            ValuesOf(source, "email").Contains(Email)
            && ValuesOf(source, "email_verified").Concat(ValuesOf(source, "xms_edov")).Any(each => each.ToLowerInvariant() is "true" or "1")
        );

    /// <summary>Entra ID sends no address for a person without a mailbox, but the name for signing in has that form.</summary>
    public string? EmailBy(OidcOptions options) => Email ?? (options.TrustEmails ? ValuesOf("preferred_username").FirstOrDefault() : null);

    public static string RolesClaimOf(OidcOptions options) => options.RolesClaim.Length > 0 ? options.RolesClaim : "roles";

    public bool Lacks(string claim) => !ValuesOf(claim).Any();

    /// <summary>Whether the provider has left the claim out for its size, as Entra ID does above 200 groups.</summary>
    public bool HasOverflowed(string claim) =>
        Lacks(claim) && (!Lacks($"_claim_names.{claim}") || ValuesOf($"has{claim}").Contains("true", StringComparer.OrdinalIgnoreCase));

    /// <summary>Whether roles are managed at the provider.</summary>
    public static bool MapsRoles(OidcOptions options) => $"{options.AdminRoles}{options.UserRoles}{options.ViewerRoles}".Length > 0;

    /// <returns>The highest role that the claim gives, or else the default role if there is one.</returns>
    public Role? RoleBy(OidcOptions options)
    {
        var values = ValuesOf(RolesClaimOf(options)).ToHashSet();
        bool Has(string list) => values.Overlaps(list.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries));
        return Has(options.AdminRoles) ? Role.Admin
            : Has(options.UserRoles) ? Role.User
            : Has(options.ViewerRoles) ? Role.Viewer
            : RoleNames.Parse(options.DefaultRole);
    }

    /// <summary>Keycloak sends paths, which begin with a slash. Providers leave out a claim that would be empty.</summary>
    /// <returns>The names of the person's groups, or <see langword="null"/> if they are unknown.</returns>
    public string[]? GroupsBy(OidcOptions options) =>
        options.GroupsClaim.Length == 0 || HasOverflowed(options.GroupsClaim)
            ? null
            : [.. ValuesOf(options.GroupsClaim).Where(name => name.IsText()).SelectMany(name => (string[])[name, name.TrimStart('/')])];

    /// <summary>Tries the whole name before it is read as a path, because a claim can be named by a URL.</summary>
    public static IEnumerable<string> ValuesOf(JsonElement source, string name)
    {
        if (source.ValueKind != JsonValueKind.Object)
        {
            return [];
        }

        if (source.TryGetProperty(name, out var value))
        {
            return value.ValueKind == JsonValueKind.Array ? value.EnumerateArray().Select(each => each.ToString()) : [value.ToString()];
        }

        // A step of the path can have dots too, such as a client's id in Keycloak.
        return source
            .EnumerateObject()
            .Where(outer => name.StartsWith($"{outer.Name}.", StringComparison.Ordinal))
            .SelectMany(outer => ValuesOf(outer.Value, name[(outer.Name.Length + 1)..]));
    }

    private IEnumerable<string> ValuesOf(string name) => Sources.SelectMany(source => ValuesOf(source, name));
}
