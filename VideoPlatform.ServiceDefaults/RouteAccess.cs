namespace VideoPlatform.ServiceDefaults;

/// <summary>Documents, in docs/administering/routes.tsv, who can use a route that checks access itself.</summary>
public sealed record RouteAccess(string Who)
{
    /// <summary>Requires an account, unless the given setting of <c>Access</c> opens the route to everyone.</summary>
    public static RouteAccess AccountUnless(string setting) => new($"an account; everyone if `Access:{setting}` is set");
}
