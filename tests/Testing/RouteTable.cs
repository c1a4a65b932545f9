using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Authorization.Infrastructure;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using VideoPlatform.ServiceDefaults;
using Xunit;

namespace Testing;

/// <param name="Published">Whether the gateway publishes the route: yes or no.</param>
public sealed record RouteRow(string Service, string Method, string Path, string Who, string Published);

/// <summary>
/// The table docs/administering/routes.tsv: every route of every service, who may use it, and whether the gateway publishes it. The
/// tests of the services and of the gateway compare it to the real routes. With <c>UPDATE_ROUTES=1</c> they update it.
/// </summary>
public static class RouteTable
{
    public const string AnyMethod = "any";

    private const string Columns = "service\tmethod\troute\twho may\tthrough the gateway";

    public static bool IsRenewed { get; } = Environment.GetEnvironmentVariable("UPDATE_ROUTES") == "1";

    private static string Document => Repository.PathOf("docs/administering/routes.tsv");

    public static IReadOnlyList<RouteRow> Read() =>
        [
            .. File.ReadLines(Document)
                .Skip(1)
                .Select(line => line.Split('\t'))
                .Select(row => new RouteRow(row[0], row[1], row[2], row[3], row[4])),
        ];

    /// <summary>Every method and path of the endpoints. The method is <see cref="AnyMethod"/> if an endpoint accepts all.</summary>
    public static IEnumerable<(string Method, string Path, RouteEndpoint Endpoint)> Served(IEnumerable<Endpoint> endpoints) =>
        endpoints
            .OfType<RouteEndpoint>()
            .SelectMany(endpoint =>
                (endpoint.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods is { Count: > 0 } methods ? methods : [AnyMethod]).Select(
                    method => (method, $"/{endpoint.RoutePattern.RawText!.Trim('/')}", endpoint)
                )
            );

    public static void Check(string service, IEnumerable<Endpoint> endpoints)
    {
        var known = Read();
        var served = Served(endpoints)
            .Where(route => route.Method != HttpMethods.Head)
            .Select(route => (route.Method, route.Path, Who: WhoMayUse(route.Endpoint)))
            .Distinct()
            .OrderBy(row => row.Path, StringComparer.Ordinal)
            .ThenBy(row => row.Method, StringComparer.Ordinal)
            .Select(row => new RouteRow(
                service,
                row.Method,
                row.Path,
                row.Who,
                known.FirstOrDefault(old => old.Service == service && old.Method == row.Method && old.Path == row.Path)?.Published ?? "no"
            ))
            .ToList();
        if (IsRenewed)
        {
            Write([.. known.Where(row => row.Service != service), .. served]);
        }

        Assert.Equal(served, Read().Where(row => row.Service == service));
    }

    public static void Write(IEnumerable<RouteRow> rows) =>
        File.WriteAllLines(
            Document,
            rows.OrderBy(row => row.Service, StringComparer.Ordinal)
                .Select(row => string.Join('\t', row.Service, row.Method, row.Path, row.Who, row.Published))
                .Prepend(Columns)
        );

    private static string WhoMayUse(RouteEndpoint endpoint)
    {
        var metadata = endpoint.Metadata;
        return metadata.GetMetadata<RouteAccess>()?.Who
            ?? (
                metadata.GetMetadata<RequiredRoles>() is { } required
                    ? $"the credential of {string.Join(" or ", required.Roles).ToLowerInvariant()}"
                : metadata.GetMetadata<IAllowAnonymous>() is null && metadata.GetMetadata<IAuthorizeData>() is not null
                    ? metadata.GetMetadata<AuthorizationPolicy>()?.Requirements.OfType<RolesAuthorizationRequirement>().Any() == true
                            ? "an admin"
                        : "an account"
                : "anybody"
            );
    }
}
