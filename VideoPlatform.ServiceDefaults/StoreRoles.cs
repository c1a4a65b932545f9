using System.Security.Cryptography;
using System.Text;

namespace VideoPlatform.ServiceDefaults;

/// <summary>The roles that can modify the chunk store. Each has its own credential.</summary>
public enum StoreRole
{
    /// <summary>A storage node or the metadata service: registers nodes, takes part in the consensus, stores chunks.</summary>
    Node,

    /// <summary>A worker: adds and deletes videos.</summary>
    Writer,

    /// <summary>An administrator: deletes, changes a status, overrides the redundancy.</summary>
    Operator,
}

/// <summary>The credentials that a service of the chunk store accepts.</summary>
public sealed class StoreCredentials
{
    private readonly (StoreRole Role, byte[] Digest)[] _known;

    /// <param name="isOpen">Allows everything without a credential. This is also the case if no role has a credential.</param>
    /// <param name="credentials">The credential of each role. A role without one cannot be used. While a credential is replaced, a role has
    /// both, separated by <c>|</c>.</param>
    public StoreCredentials(bool isOpen, params IEnumerable<(StoreRole Role, string? Credential)> credentials)
    {
        _known =
        [
            .. from known in credentials
            from credential in known.Credential?.Split('|', StringSplitOptions.RemoveEmptyEntries) ?? []
            select (known.Role, DigestOf(credential)),
        ];
        IsOpen = isOpen || credentials.All(known => string.IsNullOrEmpty(known.Credential));
    }

    public bool IsOpen { get; }

    /// <summary>Whether the credential belongs to one of the roles.</summary>
    public bool Allow(string credential, ReadOnlySpan<StoreRole> roles)
    {
        var shown = DigestOf(credential);
        var isAllowed = false;
        foreach (var (role, digest) in _known)
        {
            isAllowed |= CryptographicOperations.FixedTimeEquals(shown, digest) & roles.Contains(role);
        }

        return isAllowed;
    }

    /// <summary>Hashes the credential to a fixed length, so that the comparison does not reveal its length.</summary>
    private static byte[] DigestOf(string credential) => SHA256.HashData(Encoding.UTF8.GetBytes(credential));
}

public static class StoreRoles
{
    /// <summary>Requires the credential of one of the roles as <c>Authorization: Bearer</c>; otherwise answers 401.</summary>
    public static TBuilder RequireRole<TBuilder>(this TBuilder route, params StoreRole[] roles)
        where TBuilder : IEndpointConventionBuilder
    {
        route.WithMetadata(new RequiredRoles(roles));
        return route.AddEndpointFilter(
            async (context, next) =>
            {
                var http = context.HttpContext;
                var credentials = http.RequestServices.GetRequiredService<StoreCredentials>();
                if (credentials.IsOpen || (http.Request.BearerCredential() is { } credential && credentials.Allow(credential, roles)))
                {
                    return await next(context);
                }

                return new DetailResult(
                    Status401Unauthorized,
                    $"This request needs the credential of {string.Join(" or ", roles).ToLowerInvariant()}: "
                        + "send Authorization: Bearer CREDENTIAL."
                );
            }
        );
    }
}

/// <summary>Endpoint metadata with a route's roles, for the tests that list the routes.</summary>
public sealed record RequiredRoles(IReadOnlyList<StoreRole> Roles);
