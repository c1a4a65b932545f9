using static AppHost.Tests.Releases.Surface;

namespace AppHost.Tests.Releases;

/// <summary>Reads from the gateway's template which routes reach their service. <see cref="GatewayTests"/> runs it in nginx.</summary>
internal static class GatewaySurface
{
    private const string AnyId = "01900000-0000-7000-8000-000000000000";

    /// <summary>The servers, in the template's order.</summary>
    private static readonly string[] _ports = ["http", "uploader"];

    public static IEnumerable<Promise> Of(Checkout version, IEnumerable<Promise> services)
    {
        var template = version.Read(version.ProductFiles("/gateway.conf.template").Single());
        var published = Find("""^ +"?~(?<it>\S+?)"? 1;""", MapOf(template, "$is_published")).Select(Pattern).ToList();
        var routes = services.Select(each => each.Subject).Distinct().Select(each => each.Split(' ')).Where(each => each[0] == "route");
        foreach (var (port, server) in _ports.Zip(template.Split("\nserver {").Skip(1)))
        {
            var locations = LocationsOf(template, server);
            var isLimited = server.Contains("$is_published", StringComparison.Ordinal);
            foreach (var route in routes)
            {
                var path = route[2].Replace("{}", AnyId, StringComparison.Ordinal);
                var upstream = route[1].Replace("VideoPlatform.", "", StringComparison.Ordinal).Replace('.', '_').ToUpperInvariant();
                if (
                    (!isLimited || published.Exists(pattern => pattern.IsMatch(path)))
                    && locations.First(location => location.Matches(path)).Upstreams.Contains(upstream)
                )
                {
                    yield return new($"gateway {port} {route[1]}", route[2]);
                }
            }
        }
    }

    /// <summary>In the order in which nginx chooses: exact paths, expressions as written, then the longest prefix.</summary>
    private static List<Location> LocationsOf(string template, string server) =>
        [
            .. from match in Pattern("""^    location (?:([=~]) )?"?(\S+?)"? \{([\s\S]*?)^    \}""").Matches(server)
            let kind = match.Groups[1].Value
            let text = match.Groups[2].Value
            orderby kind != "=", kind != "~", kind == "" ? -text.Length : 0
            select new Location(
                kind == "~" ? Pattern(text).IsMatch : path => kind == "=" ? path == text : path.StartsWith(text, StringComparison.Ordinal),
                [.. UpstreamsOf(template, match.Groups[3].Value)]
            ),
        ];

    /// <returns>The variables with the servers that a location can ask, such as UPLOAD_API.</returns>
    private static IEnumerable<string> UpstreamsOf(string template, string location) =>
        from target in Find(@"proxy_pass http://(?<it>\$?\w+)", location)
        from upstream in target[0] == '$' ? Find(@"(?<it>\w+);", MapOf(template, target)) : [target]
        from variable in Find($@"^upstream {upstream} \{{[\s\S]*?\$\{{(?<it>\w+)", template)
        select variable;

    private static IEnumerable<string> MapOf(string template, string variable) =>
        Find($@"^map .* \{variable} \{{(?<it>[\s\S]*?)^\}}", template);

    private sealed record Location(Func<string, bool> Matches, IReadOnlyList<string> Upstreams);
}
