using System.Text.Json.Nodes;
using Lifecycle.Contracts.Branding;
using VideoPlatform.Management.Editing;
using VideoPlatform.Management.Limiting;

namespace VideoPlatform.Management.Branding;

/// <summary><c>/api/v1/site</c>: everyone reads it, and admins change it.</summary>
internal static class SiteRoutes
{
    private const string SitePath = "/api/v1/site";
    private const string Sample = """{"name":"School videos","accent_color":"#0b6e4f","imprint_url":"https://school.example/imprint"}""";

    public static IServiceCollection AddSite(this IServiceCollection services) =>
        services.AddSingleton<SiteStore>().AddBodies(SiteJson.Default);

    public static void MapSite(this IEndpointRouteBuilder routes)
    {
        routes = routes.Tagged("Site", "The name, look and legal links of pages, embeds and mails.");
        var open = routes.MapGroup(SitePath).AllowAnonymous();
        open.MapGet("/", GetAsync).Describe("getSite", "The site's name, look and links").Returns<SiteBody>(200, "The site.", Sample);
        open.MapGet("/logo", GetLogoAsync)
            .Describe("getSiteLogo", "Get the site's logo")
            .Query<string>("v", "As in `logo_url`. It lets caches keep the response.")
            .Returns(200, "A PNG.", new("image/png"))
            .Fails(Problems.UnknownRoute);
        var admin = routes.MapGroup(SitePath).RequireAuthorization(AccountAuthentication.AdminOnly);
        admin
            .MapPatch("/", UpdateAsync)
            .Describe("updateSite", "Change the site's name, look or links")
            .Takes<SitePatch>(Sample)
            .Returns<SiteBody>(200, "The site.", Sample);
        admin
            .MapPut("/logo", PutLogoAsync)
            .TakesLargeBodies()
            .Describe("uploadSiteLogo", "Use an image as the site's logo")
            .Note(PosterMaker.ImageRule)
            .Takes(new("application/octet-stream"))
            .Returns(204, "It is stored as a PNG of at most 512 x 128 pixels.")
            .Fails(Problems.TooLarge, Problems.NotImage);
        admin.MapDelete("/logo", DeleteLogoAsync).Describe("deleteSiteLogo", "Remove the site's logo").Returns(204, "It has none.");
    }

    private static async Task<IResult> GetAsync(SiteStore store, CancellationToken ct)
    {
        var site = await store.GetAsync(ct);
        SiteBody body = new(
            site.Name ?? SiteRules.DefaultName,
            site.AccentColor,
            site.FrontPageText,
            site.ImprintUrl,
            site.PrivacyUrl,
            site.TermsUrl,
            site.LogoVersion is { } version ? $"{SitePath}/logo?v={version}" : null,
            site.HasLti ? true : null
        );
        return PlainJson.Answer(body, SiteJson.Default.SiteBody);
    }

    /// <param name="patch">A <see cref="SitePatch"/>, in which null differs from an absent field.</param>
    private static async Task<IResult> UpdateAsync(JsonObject patch, SiteStore store, CancellationToken ct)
    {
        List<(string, string)> changes = [];
        foreach (var (name, sent) in patch)
        {
            var (value, rule) = SiteFields.Read(name, $"{sent}".Trim());
            if (rule is not null)
            {
                return Problems.InvalidField.ToResult($"{name} must be {rule}.");
            }

            changes.Add((name, value));
        }

        await store.UpdateAsync([.. changes], ct);
        return await GetAsync(store, ct);
    }

    private static async Task<IResult> GetLogoAsync(string? v, HttpResponse response, SiteStore store, CancellationToken ct)
    {
        if (await store.FindLogoAsync(ct) is not { } logo)
        {
            return Problems.UnknownRoute.ToResult("The site has no logo.");
        }

        response.Headers.CacheControl = v == logo.Version ? "public, max-age=31536000, immutable" : "no-cache";
        return Results.Bytes(logo.Png, "image/png");
    }

    private static async Task<IResult> PutLogoAsync(
        HttpRequest request,
        Caller caller,
        SiteStore store,
        PosterMaker maker,
        CancellationToken ct
    )
    {
        using var place = maker.Requests.TryEnter(ClientKey.Of(caller));
        var refusal = place is null ? Problems.TooManyRequests.ToResult() : await maker.LogoAsync(request, StoreAsync, ct);
        return refusal ?? Results.NoContent();

        async Task<ProblemResult?> StoreAsync(byte[] png)
        {
            await store.SetLogoAsync(png, ct);
            return null;
        }
    }

    private static async Task<IResult> DeleteLogoAsync(SiteStore store, CancellationToken ct)
    {
        await store.SetLogoAsync(null, ct);
        return Results.NoContent();
    }
}
