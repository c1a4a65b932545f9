using Lifecycle.Contracts.Addresses;
using Microsoft.AspNetCore.Identity;
using VideoPlatform.Management.Accounts.SecondFactors;
using VideoPlatform.Management.Requests;

namespace VideoPlatform.Management.Accounts;

public sealed record ResetRequest([property: Field(FieldSyntax.Trimmed)] string? Email);

/// <param name="Token">What follows <c>#</c> in the link.</param>
public sealed record LinkRequest([property: Field(FieldSyntax.Trimmed)] string? Token);

/// <param name="Token">What follows <c>#</c> in the link.</param>
public sealed record LinkPasswordRequest([property: Field(FieldSyntax.Trimmed)] string? Token, string? Password);

/// <param name="Token">What follows <c>#</c> in the link.</param>
/// <param name="Code">Needed if the account has a second factor: from its app, or a recovery code.</param>
public sealed record LinkResetRequest([property: Field(FieldSyntax.Trimmed)] string? Token, string? Password, string? Code = null);

/// <param name="Kind"><c>invitation</c>, <c>registration</c>, <c>reset</c> or <c>email</c>.</param>
/// <param name="NeedsCode">True if a reset needs a code of the second factor. Otherwise absent.</param>
public sealed record LinkBody(string Kind, string Email, DateTimeOffset ExpiresAt, bool? NeedsCode);

/// <summary>Routes of <c>/api/v1/auth</c> that request and use single-use links. Tokens are in bodies, because URLs are logged.</summary>
internal static class LinkRoutes
{
    public const string TokenExample = "ExampleExampleExampleExampleExampleExampleE";

    public const string WithToken = $$"""{"token":"{{TokenExample}}"}""";
    public const string WithPassword = $$"""{"token":"{{TokenExample}}","password":"secure_password_123"}""";

    public static void MapLinks(this RouteGroupBuilder auth)
    {
        var open = auth.MapGroup("").AllowAnonymous();
        open.MapPost("/link", InspectAsync)
            .Describe("inspectLink", "Check a link without using it")
            .Takes<LinkRequest>(WithToken)
            .Returns<LinkBody>(200, "The link is valid.")
            .WithExample("""{"kind":"invitation","email":"user@example.com","expires_at":"2025-01-24T09:50:00Z"}""")
            .Fails(Problems.UnknownLink);
        open.MapPost("/join", JoinAsync)
            .Describe("join", "Create an account with an invitation, or with the link that verifies a registration")
            .Takes<LinkPasswordRequest>(WithPassword)
            .Returns<LoginBody>(200, "A login of the new account.", LoginIssuer.LoginExample)
            .Fails(Problems.UnknownLink, Problems.EmailTaken, Problems.RegistrationClosed, Problems.MethodDisabled)
            .Fails(Problems.SecondFactorRequired);
        open.MapPost("/password-reset", RequestResetAsync)
            .Describe("requestPasswordReset", "Mail a link that resets the password")
            .Takes<ResetRequest>("""{"email":"user@example.com"}""")
            .Returns(202, "If the address has an account with a password, it gets a link that is valid for an hour.")
            .Fails(Problems.MethodDisabled);
        open.MapPost("/password-reset/confirm", ResetAsync)
            .Describe("resetPassword", "Set a new password with a reset link")
            .Takes<LinkResetRequest>(WithPassword)
            .Returns<LoginBody>(200, "A login. All others have ended, and the default API key was replaced.", LoginIssuer.LoginExample)
            .Fails(Problems.UnknownLink, Problems.CodeRequired, Problems.WrongCode, Problems.SecondFactorRequired);
        open.MapPost("/email/confirm", ConfirmEmailAsync)
            .Describe("confirmEmail", "Confirm a new email address with the link that it received")
            .Takes<LinkRequest>(WithToken)
            .Returns(204, "The account has the new address.")
            .Fails(Problems.UnknownLink, Problems.EmailTaken);
    }

    /// <summary>Applies today's settings, which can be stricter than when the link was made.</summary>
    public static ProblemResult? RefuseToJoin(AccountLink? link, AccountOptions options, RegistrationMode registration) =>
        (link?.Kind, registration) switch
        {
            (LinkKind.Invitation, not RegistrationMode.Closed) or (LinkKind.Registration, RegistrationMode.Open) => options.RefuseStored(
                link!.Email
            ),
            (LinkKind.Invitation or LinkKind.Registration, _) => Problems.RegistrationClosed.ToResult(),
            _ => Problems.UnknownLink.ToResult(),
        };

    private static async Task<IResult> InspectAsync(LinkRequest request, LinkStore links, SecondFactorStore factors, CancellationToken ct)
    {
        if (await links.FindAsync(request.Token, ct) is not { } link)
        {
            return Problems.UnknownLink.ToResult();
        }

        var needsCode = link is { Kind: LinkKind.Reset, UserId: { } id } && await factors.FindAsync(id, ct) is not null;
        LinkBody body = new(AccountLink.NameOf(link.Kind), link.Email, link.ExpiresAt, needsCode ? true : null);
        return PlainJson.Answer(body, AccountJson.Default.LinkBody);
    }

    private static async Task<IResult> JoinAsync(
        LinkPasswordRequest request,
        HttpRequest http,
        LinkStore links,
        LinkRedemption redemption,
        PasswordRules rules,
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

        var link = await links.FindAsync(request.Token, ct);
        return RefuseToJoin(link, options.Value, await registration.GetAsync(ct))
            ?? rules.Refuse(request.Password, link!.Email)
            ?? await issuer.BeginAsync(await redemption.JoinAsync(link!, hasher.HashPassword(null!, request.Password!), ct), http, ct);
    }

    private static async Task<IResult> RequestResetAsync(
        ResetRequest request,
        HttpContext http,
        MailedLinks mailed,
        IOptions<AccountOptions> options,
        CancellationToken ct
    ) =>
        !options.Value.PasswordLogin ? LoginIssuer.PasswordsAreOff
        : !EmailAddress.IsWellFormed(request.Email) ? AddressRules.NoAddress
        : await mailed.RequestAsync(http, LinkKind.Reset, request.Email, null, ct);

    /// <summary>Works with passwords turned off too: the server's command must let an admin in while the provider is unavailable.</summary>
    private static async Task<IResult> ResetAsync(
        LinkResetRequest request,
        SecondFactorCheck factors,
        HttpRequest http,
        LinkStore links,
        LinkRedemption redemption,
        PasswordRules rules,
        IPasswordHasher<User> hasher,
        LoginIssuer issuer,
        IOptions<AccountOptions> options,
        CancellationToken ct
    )
    {
        if (await links.FindAsync(request.Token, ct) is not { Kind: LinkKind.Reset } link)
        {
            return Problems.UnknownLink.ToResult();
        }

        if (rules.Refuse(request.Password, link.Email) is { } weak)
        {
            return weak;
        }

        // The code comes first. Otherwise a mailbox would be enough to lock the account's holder out.
        var (refusal, hasPassed) = await factors.VerifyAsync(
            link.UserId!.Value,
            SignInWay.Link,
            request.Code,
            http.HttpContext.Response,
            ct
        );
        return refusal
            ?? await issuer.BeginAsync(
                await redemption.ResetPasswordAsync(link, hasher.HashPassword(null!, request.Password!), !options.Value.PasswordLogin, ct),
                http,
                ct,
                hasPassed
            );
    }

    private static async Task<IResult> ConfirmEmailAsync(
        LinkRequest request,
        Caller? caller,
        LinkStore links,
        LinkRedemption redemption,
        CancellationToken ct
    ) =>
        await links.FindAsync(request.Token, ct) is not { Kind: LinkKind.Email } link ? Problems.UnknownLink.ToResult()
        : await redemption.ConfirmEmailAsync(link, caller?.UserId, ct) is { User: null } refused ? LoginIssuer.Explain(refused.Refusal)
        : TypedResults.NoContent();
}
