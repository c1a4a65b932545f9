namespace VideoPlatform.Management.Sharing;

/// <summary><c>…/access</c> of videos, playlists and channels. The gateway sends a channel's here, and not to Live.Api.</summary>
internal static class GrantRoutes
{
    private const string GrantExample = $$"""
        {"id":"{{Example.Key}}","kind":"group","role":"viewer","name":"Class 7b","members":28,"viewer_accounts":0}
        """;
    private const string ListExample = $$"""
        {"owner":{"id":"{{Example.Entry}}","email":"ada@school.example"},"visibility":"private","grants":[{{GrantExample}}],
         "share_links":[],"through":[],"through_total":0}
        """;

    public static IServiceCollection AddGrants(this IServiceCollection services) =>
        services.AddSingleton<GrantStore>().AddSingleton<GrantList>().AddSingleton<InheritedAccess>().AddBodies(GrantJson.Default);

    public static void MapGrants(this IEndpointRouteBuilder routes)
    {
        routes = routes.Tagged("Sharing", "Viewers and editors of a video, playlist or channel. docs/using/sharing.md describes them.");
        Map(routes, SharedKind.Video, "Video");
        Map(routes, SharedKind.Playlist, "Playlist");
        Map(routes, SharedKind.Channel, "Channel");
    }

    private static void Map(IEndpointRouteBuilder routes, SharedKind kind, string noun)
    {
        var own = routes.MapGroup($"/api/v1/{kind.Name}s/{{{kind.Name}Id}}/access").RequireAuthorization().WithMetadata(kind);
        own.MapGet("/", ListAsync)
            .Describe($"get{noun}Access", $"List who can watch a {kind.Name}, and why")
            .Returns<AccessBody>(200, "Its audience.", ListExample)
            .Fails(Problems.Forbidden);
        own.MapPost("/", GrantHandlers.ShareAsync)
            .Describe($"share{noun}", $"Share a {kind.Name} with an email address or a named group")
            .Note("An address that no account has verified gets an offer, which becomes a grant when its link is used.")
            .Note("There can be 200 grants and offers. An offer lasts 14 days.")
            .Takes<NamedGrantRequest>("""{"to":"Class 7b","role":"viewer"}""")
            .Returns<GrantEntry>(200, "The grant or offer.", GrantExample)
            .Fails(Problems.Forbidden, Problems.UnknownGrantee, Problems.TooManyGrants);
        own.MapPut("/{userOrGroupId}", GrantHandlers.PutAsync)
            .Describe($"grant{noun}Access", $"Give an account or a group a role for a {kind.Name}")
            .Takes<GrantRequest>("""{"role":"viewer"}""")
            .Returns<GrantEntry>(200, "The grant.", GrantExample)
            .Fails(Problems.Forbidden, Problems.TooManyGrants);
        own.MapDelete("/{userOrGroupId}", GrantHandlers.DeleteAsync)
            .Describe($"revoke{noun}Access", $"Remove a grant or an offer from a {kind.Name}")
            .Returns(204, "It was removed. Playback that depended on it ends within 60 s.")
            .Fails(Problems.Forbidden);
    }

    private static async Task<IResult> ListAsync(
        ManagedContent content,
        [AsParameters] Granting granting,
        InheritedAccess inherited,
        ShareLinkStore links,
        ShareLinkKeys keys,
        CancellationToken ct
    )
    {
        var target = content.Target;
        var (through, total) = target.Kind == SharedKind.Video ? await inherited.ListAsync(target.Resource, ct) : ([], 0);
        var ownLinks = await links.ListAsync(target.OwnerId, target.Resource.Id, ct);
        AccessBody body = new(
            new(target.OwnerId, await granting.List.OwnerEmailAsync(target, ct)),
            target.Resource.Visibility.Name(),
            await granting.EntriesAsync(target, ct),
            ownLinks.ConvertAll(link => ShareLinkRoutes.BodyOf(link, keys, granting.Request)),
            through,
            total
        );
        granting.Request.HttpContext.Response.Headers.CacheControl = "private, no-store";
        return PlainJson.Answer(body, GrantJson.Default.AccessBody);
    }
}
