using Lifecycle.Contracts.Addresses;
using Microsoft.AspNetCore.Identity;
using VideoPlatform.Management.Accounts;
using VideoPlatform.Management.Limiting;
using VideoPlatform.Management.Requests;

namespace VideoPlatform.Management.Offers;

/// <param name="Kind"><c>group</c>, <c>video</c>, <c>playlist</c> or <c>channel</c>.</param>
/// <param name="Id">Of the group, video, playlist or channel.</param>
/// <param name="CanJoin">Whether registration lets the link create an account. It does not say whether the address has one.</param>
/// <param name="TakesName">Whether a new account can give a name: the offer is a group's, and its class list has none.</param>
public sealed record OfferedBody(string Kind, string Id, string Title, string Role, string Email, bool CanJoin, bool TakesName);

/// <param name="Token">What follows <c>#</c> in the link.</param>
/// <param name="Name">Only the person, the group's managers and admins see it. It is ignored unless the offer takes a name.</param>
public sealed record OfferJoinRequest(
    [property: Field(FieldSyntax.Trimmed)] string? Token,
    string? Password,
    [property: Field(FieldSyntax.Trimmed)] string? Name
);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(OfferedBody))]
[JsonSerializable(typeof(OfferJoinRequest))]
internal sealed partial class OfferJson : JsonSerializerContext;

/// <summary>Routes of <c>/api/v1/auth/offer</c>, for the holder of an offer's link.</summary>
internal static class OfferRoutes
{
    private const string Sample = $$"""
        {"kind":"group","id":"{{Example.Key}}","title":"Class 7b","role":"member","email":"user@example.com","can_join":true,
         "takes_name":true}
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
            .Takes<OfferJoinRequest>(LinkRoutes.WithPassword)
            .Returns<LoginBody>(200, "A login of the new account.", LoginIssuer.LoginExample)
            .Fails(Problems.UnknownLink, Problems.EmailTaken, Problems.RegistrationClosed, Problems.MethodDisabled)
            .Fails(Problems.SecondFactorRequired);
    }

    private static async Task<IResult> InspectAsync(
        LinkRequest request,
        OfferTokens tokens,
        IOptions<AccountOptions> options,
        RegistrationRule registration,
        CancellationToken ct
    ) =>
        await tokens.FindAsync(request.Token, ct) is { } held
            ? Show(held, options.Value, await registration.GetAsync(ct))
            : Problems.UnknownLink.ToResult();

    private static async Task<IResult> AcceptAsync(
        Caller caller,
        LinkRequest request,
        OfferTokens tokens,
        OfferStore offers,
        UserStore users,
        IOptions<AccountOptions> options,
        RegistrationRule registration,
        CancellationToken ct
    )
    {
        if (await tokens.FindAsync(request.Token, ct) is not { } held || await users.FindAsync(caller.UserId, ct) is not { } user)
        {
            return Problems.UnknownLink.ToResult();
        }

        return !held.IsFor(user) ? Problems.Forbidden.ToResult("This link is for another person.")
            : await offers.AcceptAsync(held.Proof, user.Id, ct) ? Show(held, options.Value, await registration.GetAsync(ct))
            : Problems.UnknownLink.ToResult();
    }

    private static async Task<IResult> JoinAsync(
        OfferJoinRequest request,
        HttpContext http,
        OfferTokens tokens,
        OfferStore offers,
        PasswordRules rules,
        RegistrationGuard guard,
        IPasswordHasher<User> hasher,
        LoginIssuer issuer,
        IOptions<AccountOptions> options,
        RegistrationRule registration,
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

        if (held.JoinsAs(options.Value, await registration.GetAsync(ct)) is not { } role)
        {
            return Problems.RegistrationClosed.ToResult();
        }

        var name = held.TakesName && !string.IsNullOrEmpty(request.Name) ? request.Name : null;
        if (name is not null && (name.Length > AddressList.MaxTextLength || !name.IsText()))
        {
            return Problems.InvalidField.ToResult(
                $"name must have up to {AddressList.MaxTextLength} characters, without control characters."
            );
        }

        // A class joins from one network address. But any account can offer a grant, which must not bypass the limit of registrations.
        return rules.Refuse(request.Password, offer.Email)
            ?? (offer.Target.IsGroup ? null : await guard.RefuseAsync(http, ct))
            ?? await issuer.BeginAsync(
                await offers.JoinAsync(held, hasher.HashPassword(null!, request.Password!), role, name, ct),
                http.Request,
                ct
            );
    }

    private static IResult Show(HeldOffer held, AccountOptions options, RegistrationMode registration)
    {
        var (offer, canJoin) = (held.Offer, held.JoinsAs(options, registration) is not null);
        OfferedBody body = new(offer.Target.Kind, $"{offer.Target.Id}", offer.Title, offer.Role, offer.Email, canJoin, held.TakesName);
        return PlainJson.Answer(body, OfferJson.Default.OfferedBody);
    }
}
