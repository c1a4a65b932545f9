using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Lti.Protocol;

/// <summary>What a learning platform's admin enters to register the tool by hand.</summary>
/// <param name="LaunchUrl">Also the redirect address, and that of deep linking.</param>
/// <param name="CustomParameter">Lets the tool recognize a copied course.</param>
public sealed record ToolAddresses(string LoginUrl, string LaunchUrl, string JwksUrl, string CustomParameter)
{
    internal static ToolAddresses Of(HttpRequest request)
    {
        var root = RootOf(request);
        return new($"{root}/login", $"{root}/launch", $"{root}/jwks", $"{LtiNames.HistoryParameter}={LtiNames.HistoryVariable}");
    }

    internal static string RootOf(HttpRequest request) =>
        request.HttpContext.RequestServices.GetOptions<AccountOptions>().PublicUrl is { Length: > 0 } url
            ? $"{url.TrimEnd('/')}/lti"
            : $"{VideoAddresses.OriginOf(request)}/lti";
}
