using Lifecycle.Store.Accounts;

namespace VideoPlatform.Management.Accounts;

/// <summary>What the provider says about a person.</summary>
/// <param name="Sources">The ID token's payload, then the UserInfo response if there is one.</param>
internal sealed record IdentityClaims(ExternalIdentity Identity, IReadOnlyList<JsonElement> Sources)
{
    public string? Email => Sources.SelectMany(source => ValuesOf(source, "email")).FirstOrDefault();

    /// <summary>Some providers send the boolean as a string.</summary>
    public bool IsEmailVerified =>
        Sources.Any(source =>
            ValuesOf(source, "email").Contains(Email)
            && ValuesOf(source, "email_verified").Contains("true", StringComparer.OrdinalIgnoreCase)
        );

    /// <summary>Whether roles are managed at the provider.</summary>
    public static bool MapsRoles(OidcOptions options) => $"{options.AdminRoles}{options.UserRoles}{options.ViewerRoles}".Length > 0;

    /// <returns>The highest role that the claim gives, or else the default role if there is one.</returns>
    public Role? RoleBy(OidcOptions options)
    {
        var values = Sources
            .SelectMany(source => ValuesOf(source, options.RolesClaim.Length > 0 ? options.RolesClaim : "roles"))
            .ToHashSet();
        bool Has(string list) => values.Overlaps(list.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries));
        return Has(options.AdminRoles) ? Role.Admin
            : Has(options.UserRoles) ? Role.User
            : Has(options.ViewerRoles) ? Role.Viewer
            : RoleNames.Parse(options.DefaultRole);
    }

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

        return name.Split('.', 2) is [var outer, var rest] && source.TryGetProperty(outer, out value) ? ValuesOf(value, rest) : [];
    }
}
