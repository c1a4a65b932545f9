using VideoPlatform.Management.Lti.Protocol;
using VideoPlatform.ServiceDefaults.Languages;

namespace VideoPlatform.Management.Lti;

/// <summary><c>/api/v1/lti/platforms</c>: admins connect learning platforms, by hand or with a link for dynamic registration.</summary>
internal static class LtiPlatformRoutes
{
    private const string Fields = """
        "name":"Moodle","issuer":"https://lms.example","client_id":"k3Jd","deployment_ids":["1"],
        "authorization_url":"https://lms.example/auth","token_url":"https://lms.example/token","jwks_url":"https://lms.example/keys"
        """;
    private const string Sample = $$"""{"id":"{{Example.Entry}}",{{Fields}},"steps":["keys"],"hides_grades":false}""";
    private const string ToolSample = """
        {"login_url":"https://video.example/lti/login","launch_url":"https://video.example/lti/launch",
        "jwks_url":"https://video.example/lti/jwks","custom_parameter":"context_history=$Context.id.history"}
        """;

    private static readonly TimeSpan _linkLife = TimeSpan.FromDays(7);

    public static void MapLtiPlatforms(this IEndpointRouteBuilder routes)
    {
        var admin = routes.MapGroup("/api/v1/lti").RequireAuthorization(AccountAuthentication.AdminOnly);
        admin
            .MapGet("/platforms", ListAsync)
            .Describe("listLtiPlatforms", "List the learning platforms, and this tool's addresses")
            .Returns<LtiPlatformsBody>(200, "All of them.", $$"""{"platforms":[{{Sample}}],"tool":{{ToolSample}},"public_key":"k3Jd"}""");
        admin
            .MapPost("/platforms", CreateAsync)
            .Describe("createLtiPlatform", "Connect a learning platform by hand")
            .Takes<LtiPlatformRequest>($"{{{Fields}}}")
            .Returns<LtiPlatform>(201, "The platform.", Sample)
            .Fails(Problems.LtiPlatformTaken);
        admin
            .MapPatch("/platforms/{platformId}", UpdateAsync)
            .Describe("updateLtiPlatform", "Change a learning platform")
            .Takes<LtiPlatformRequest>("""{"deployment_ids":["1","2"]}""")
            .Returns<LtiPlatform>(200, "The platform.", Sample);
        admin
            .MapDelete("/platforms/{platformId}", DeleteAsync)
            .Describe("deleteLtiPlatform", "Remove a learning platform")
            .Returns(204, "Removed, with its courses and grades. Accounts and their videos stay.");
        admin
            .MapPost("/platforms/{platformId}/check", CheckAsync)
            .Describe("checkLtiPlatform", "Check that a learning platform and this site can read each other's keys")
            .Returns(204, "Its key set was read, and it has issued an access token for grades.")
            .Fails(Problems.LtiRefused);
        admin
            .MapPost("/registration-link", CreateLinkAsync)
            .Describe("createLtiRegistrationLink", "Create an address for dynamic registration")
            .Returns<LtiRegistrationLinkBody>(201, "It works once, for seven days, and replaces the admin's last one.")
            .WithExample("""{"url":"https://video.example/lti/register?code=k3Jd"}""");
        routes
            .MapPost("/api/v1/auth/lti/register", RegisterAsync)
            .AllowAnonymous()
            .AllowViewers()
            .Describe("registerLtiPlatform", "Complete a dynamic registration")
            .Takes<LtiRegistrationRequest>("""{"code":"k3Jd","openid_configuration":"https://lms.example/openid"}""")
            .Returns<LtiPlatform>(201, "The platform.", Sample)
            .Returns<LtiPlatform>(200, "It was already registered. Its settings stay, and new deployments are added.", Sample)
            .Fails(Problems.UnknownLink, Problems.LtiRefused, Problems.LtiPlatformTaken);
    }

    private static async Task<IResult> ListAsync(HttpRequest request, LtiPlatforms platforms, ToolKey key, CancellationToken ct) =>
        PlainJson.Answer(
            new LtiPlatformsBody(await platforms.ListAsync(ct), ToolAddresses.Of(request), await key.PublicPemAsync(ct)),
            LtiJson.Default.LtiPlatformsBody
        );

    private static Task<IResult> CreateAsync(LtiPlatformRequest body, LtiPlatforms platforms, CancellationToken ct) =>
        StoreAsync(new LtiPlatform(Guid.CreateVersion7(), "", "", "", [], "", "", "", null).With(body), null, platforms, ct);

    private static async Task<IResult> UpdateAsync(
        string platformId,
        LtiPlatformRequest body,
        LtiPlatforms platforms,
        CancellationToken ct
    ) =>
        !Guid.TryParseExact(platformId, "D", out var id) || (await platforms.FindAsync(id, ct))?.With(body) is not { } changed
            ? Problems.UnknownLtiPlatform.ToResult()
        : LtiPlatformFields.Refuse(changed) is { } refusal ? refusal
        : await platforms.UpdateAsync(changed, null, ct) ? PlainJson.Answer(changed, LtiJson.Default.LtiPlatform)
        : Problems.InvalidField.ToResult("issuer and client_id cannot be changed. Connect the platform again.");

    private static async Task<IResult> DeleteAsync(string platformId, LtiPlatforms platforms, CancellationToken ct) =>
        Guid.TryParseExact(platformId, "D", out var id) && await platforms.DeleteAsync(id, ct)
            ? Results.NoContent()
            : Problems.UnknownLtiPlatform.ToResult();

    private static async Task<IResult> CheckAsync(
        string platformId,
        LtiPlatforms platforms,
        LmsKeys keys,
        LmsTokens tokens,
        CancellationToken ct
    )
    {
        if (!Guid.TryParseExact(platformId, "D", out var id) || await platforms.FindAsync(id, ct) is not { } platform)
        {
            return Problems.UnknownLtiPlatform.ToResult();
        }

        try
        {
            await keys.GetAsync(platform.JwksUrl, renews: true).WaitAsync(ct);
            tokens.Forget(id, LtiNames.ScoreScope);
            await tokens.GetAsync(id, LtiNames.ScoreScope, ct);
            return Results.NoContent();
        }
        catch (LtiException failure)
        {
            return Problems.LtiRefused.ToResult(failure.Message); // an outage is this check's result, not its failure
        }
    }

    private static async Task<IResult> CreateLinkAsync(HttpRequest request, Caller caller, LtiCodes codes, CancellationToken ct)
    {
        var code = await codes.CreateAsync(caller.UserId, LtiCodes.Register, _linkLife, ct);
        LtiRegistrationLinkBody body = new($"{ToolAddresses.RootOf(request)}/register?code={code}");
        return PlainJson.Answer(body, LtiJson.Default.LtiRegistrationLinkBody, statusCode: Status201Created);
    }

    private static async Task<IResult> RegisterAsync(
        LtiRegistrationRequest body,
        HttpRequest request,
        LtiCodes codes,
        LtiPlatforms platforms,
        DynamicRegistration registration,
        CancellationToken ct
    )
    {
        if (body.Code is null || await codes.FindAsync(LtiCodes.Register, body.Code, ct) is null)
        {
            return Problems.UnknownLink.ToResult();
        }

        var (tool, language) = (ToolAddresses.Of(request), SiteLanguages.AcceptedBy(request) ?? SiteLanguages.English);
        var platform = await registration.RegisterAsync(body.OpenidConfiguration, body.RegistrationToken, tool, language, ct);
        if (
            LtiPlatformFields.Refuse(platform) is not null
            || (await platforms.OfIssuerAsync(platform.Issuer, ct)).Find(each => each.ClientId == platform.ClientId) is not { } known
        )
        {
            return await StoreAsync(platform, body.Code, platforms, ct);
        }

        // The platform has updated its registration. Its addresses stay, because a new key set would take over all its people.
        var updated = known with { DeploymentIds = [.. known.DeploymentIds.Union(platform.DeploymentIds, StringComparer.Ordinal)] };
        return LtiPlatformFields.Refuse(updated) is { } refusal ? refusal
            : await platforms.UpdateAsync(updated, body.Code, ct) ? PlainJson.Answer(updated, LtiJson.Default.LtiPlatform)
            : Problems.UnknownLink.ToResult();
    }

    private static async Task<IResult> StoreAsync(LtiPlatform platform, string? code, LtiPlatforms platforms, CancellationToken ct) =>
        LtiPlatformFields.Refuse(platform) is { } refusal ? refusal
        : await platforms.CreateAsync(platform, code, ct)
            ? PlainJson.Answer(platform, LtiJson.Default.LtiPlatform, statusCode: Status201Created)
        : Problems.LtiPlatformTaken.ToResult();
}
