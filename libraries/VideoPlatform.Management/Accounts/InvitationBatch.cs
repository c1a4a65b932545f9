using Lifecycle.Contracts.Addresses;
using VideoPlatform.Management.Mail;
using VideoPlatform.Management.Requests;

namespace VideoPlatform.Management.Accounts;

/// <param name="Emails">1 to 200 addresses.</param>
/// <param name="Role"><c>viewer</c>, <c>user</c> (the default) or <c>admin</c>.</param>
[StrictBody]
public sealed record InvitationBatchRequest(IReadOnlyList<string?>? Emails, [property: Field(FieldSyntax.Keyword)] string? Role);

/// <param name="Status">201 if it was invited, 400 if it is no address, 403 if it is not allowed, 409 if it has an account.</param>
/// <param name="Url">The invitation's link.</param>
public sealed record InvitationResult(string Email, int Status, string? Url = null);

/// <param name="Results">In the order of the addresses, without repetitions.</param>
public sealed record InvitationBatchBody(IReadOnlyList<InvitationResult> Results);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(InvitationBatchBody))]
internal sealed partial class InvitationBatchJson : JsonSerializerContext;

/// <summary><c>POST /api/v1/invitations/batch</c>. A request for each person of a class would exceed the admin's rate limit.</summary>
internal static class InvitationBatch
{
    private const int MaxEmails = 200;

    private static readonly TimeSpan _life = TimeSpan.FromDays(7);

    public static void MapInvitationBatch(this IEndpointRouteBuilder routes) =>
        routes
            .MapPost("/api/v1/invitations/batch", CreateAsync)
            .RequireAuthorization(AccountAuthentication.AdminOnly)
            .WithTags("Accounts")
            .Describe("createInvitations", "Invite up to 200 email addresses")
            .Note("Each address is invited on its own, for 7 days, so some can succeed while others fail.")
            .Takes<InvitationBatchRequest>("""{"emails":["ada@example.com","user@example.com"],"role":"viewer"}""")
            .Returns<InvitationBatchBody>(200, "What became of each address.")
            .WithExample(
                $$"""
                {"results":[{"email":"ada@example.com","status":201,"url":"https://video.example.com/web/join#{{LinkRoutes.TokenExample}}"},
                {"email":"user@example.com","status":409}]}
                """
            )
            .Fails(Problems.RegistrationClosed);

    private static async Task<IResult> CreateAsync(
        Caller caller,
        InvitationBatchRequest request,
        UserStore users,
        LinkStore links,
        IOptions<AccountOptions> options,
        IOptions<MailOptions> mail,
        RegistrationRule registration,
        CancellationToken ct
    )
    {
        if (await registration.GetAsync(ct) == RegistrationMode.Closed)
        {
            return Problems.RegistrationClosed.ToResult("Registration is closed, so invitations do not work.");
        }

        if (request.Emails is not { Count: > 0 and <= MaxEmails } emails)
        {
            return Problems.InvalidField.ToResult($"emails must contain 1 to {MaxEmails} addresses.");
        }

        if (RoleNames.Parse(request.Role ?? Role.User.Name()) is not { } role)
        {
            return UserRoutes.NoRole;
        }

        // A second invitation of an address would end its first one.
        List<InvitationResult> results = [];
        foreach (var email in emails.Select(email => $"{email}".Trim()).DistinctBy(EmailAddress.MailboxOf))
        {
            results.Add(await InviteAsync(email));
        }

        return PlainJson.Answer(new InvitationBatchBody(results), InvitationBatchJson.Default.InvitationBatchBody);

        async Task<InvitationResult> InviteAsync(string email) =>
            options.Value.Refuse(email) is { StatusCode: { } status } ? new(email, status)
            : await users.FindAsync(email, ct) is not null ? new(email, Status409Conflict)
            : await links.InviteAsync(caller.UserId, email, role, _life, mail.Value.IsEnabled, ct) is { } issued
                ? new(email, Status201Created, issued.UrlAt(options.Value.PublicUrl))
            : new(email, Status403Forbidden);
    }
}
