using Microsoft.AspNetCore.Identity;
using VideoPlatform.Management.Accounts;
using VideoPlatform.Management.Limiting;

namespace VideoPlatform.Management.Offers;

/// <param name="Kind"><c>group</c>, <c>video</c>, <c>playlist</c> or <c>channel</c>.</param>
/// <param name="Id">Of the group, video, playlist or channel.</param>
/// <param name="CanJoin">Whether registration lets the link create an account. It does not say whether the address has one.</param>
public sealed record OfferedBody(string Kind, string Id, string Title, string Role, string Email, bool CanJoin);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(OfferedBody))]
internal sealed partial class OfferJson : JsonSerializerContext;

/// <summary>Routes of <c>/api/v1/auth/offer</c>, for the holder of an offer's link.</summary>
internal static class OfferRoutes
{
    private const string Sample = $$"""
        {"kind":"group","id":"{{Example.Key}}","title":"Class 7b","role":"member","email":"user@example.com","can_join":true}
        """;

    public static IServiceCollection AddOffers(this IServiceCollection services) =>
        services
            .AddSingleton<OfferStore>()
            .AddSingleton<OfferOutbox>()
            .AddSingleton<OfferTokens>()
            .AddSingleton<OfferLinks>()
            .AddHostedService<OfferMailer>()
            .AddPeriodicService<OfferStore>("cleanup of offers", TimeSpan.FromMinutes(10), (offers, ct) => offers.DeleteExpiredAsync(ct))
            .AddBodies(OfferJson.Default);

    public static void MapOffers(this IEndpointRouteBuilder routes)
    {
        var offer = routes.Tagged("Offers", "Links that give a membership or a grant.").MapGroup("/api/v1/auth/offer").AllowViewers();
        offer
            .MapPost("/", InspectAsync)
            .AllowAnonymous()
            .Describe("inspectOffer", "See what a link offers, without using it")
            .Takes<LinkRequest>(LinkRoutes.WithToken)
            .Returns<OfferedBody>(200, "The link is valid.", Sample)
            .Fails(Problems.UnknownLink);
        offer
            .MapPost("/accept", AcceptAsync)
            .RequireAuthorization()
            .Describe("acceptOffer", "Accept an offer with this account")
            .Takes<LinkRequest>(LinkRoutes.WithToken)
            .Returns<OfferedBody>(200, "The account has the membership or the grant.", Sample)
            .Fails(Problems.UnknownLink, Problems.Forbidden);
        offer
            .MapPost("/join", JoinAsync)
            .AllowAnonymous()
            .Describe("joinWithOffer", "Accept an offer with a new account for its address")
            .Takes<LinkPasswordRequest>(LinkRoutes.WithPassword)
            .Returns<LoginBody>(200, "A login of the new account.", LoginIssuer.LoginExample)
            .Fails(Problems.UnknownLink, Problems.EmailTaken, Problems.RegistrationClosed, Problems.MethodDisabled);
    }

    private static async Task<IResult> InspectAsync(
        LinkRequest request,
        OfferTokens tokens,
        IOptions<AccountOptions> options,
        CancellationToken ct
    ) => await tokens.FindAsync(request.Token, ct) is { } held ? Show(held, options.Value) : Problems.UnknownLink.ToResult();

    private static async Task<IResult> AcceptAsync(
        Caller caller,
        LinkRequest request,
        OfferTokens tokens,
        OfferStore offers,
        UserStore users,
        IOptions<AccountOptions> options,
        CancellationToken ct
    )
    {
        if (await tokens.FindAsync(request.Token, ct) is not { } held || await users.FindAsync(caller.UserId, ct) is not { } user)
        {
            return Problems.UnknownLink.ToResult();
        }

        return !held.IsFor(user) ? Problems.Forbidden.ToResult("This link is for another person.")
            : await offers.AcceptAsync(held.Proof, user.Id, ct) ? Show(held, options.Value)
            : Problems.UnknownLink.ToResult();
    }

    private static async Task<IResult> JoinAsync(
        LinkPasswordRequest request,
        HttpContext http,
        OfferTokens tokens,
        OfferStore offers,
        PasswordRules rules,
        RegistrationGuard guard,
        IPasswordHasher<User> hasher,
        LoginIssuer issuer,
        IOptions<AccountOptions> options,
        CancellationToken ct
    )
    {
        if (!options.Value.PasswordLogin)
        {
            return LoginIssuer.PasswordsAreOff;
        }

        if (await tokens.FindAsync(request.Token, ct) is not { Offer: var offer } held)
        {
            return Problems.UnknownLink.ToResult();
        }

        if (held.JoinsAs(options.Value) is not { } role)
        {
            return Problems.RegistrationClosed.ToResult();
        }

        // A class joins from one network address. But any account can offer a grant, which must not bypass the limit of registrations.
        return rules.Refuse(request.Password, offer.Email)
            ?? (offer.Target.IsGroup ? null : await guard.RefuseAsync(http, ct))
            ?? await issuer.BeginAsync(
                await offers.JoinAsync(held.Proof, offer.Email, hasher.HashPassword(null!, request.Password!), role, ct),
                http.Request,
                ct
            );
    }

    private static IResult Show(HeldOffer held, AccountOptions options)
    {
        var (offer, canJoin) = (held.Offer, held.JoinsAs(options) is not null);
        OfferedBody body = new(offer.Target.Kind, $"{offer.Target.Id}", offer.Title, offer.Role, offer.Email, canJoin);
        return PlainJson.Answer(body, OfferJson.Default.OfferedBody);
    }
}
