using VideoPlatform.Management.Mail;
using VideoPlatform.Management.Requests;

namespace VideoPlatform.Management.Accounts;

/// <param name="Role"><c>viewer</c>, <c>user</c> (the default) or <c>admin</c>.</param>
/// <param name="ExpiresIn">Seconds; by default 7 days, at most 30.</param>
[StrictBody]
public sealed record InvitationRequest(
    [property: Field(FieldSyntax.Trimmed)] string? Email,
    [property: Field(FieldSyntax.Keyword)] string? Role,
    int? ExpiresIn
);

/// <param name="Mail"><c>pending</c>, <c>sent</c>, <c>failed</c>, or <c>none</c> without a mail server.</param>
/// <param name="MailError">Why the last attempt to send the mail failed.</param>
/// <param name="Url">The link. Only the response that creates the invitation contains it.</param>
public sealed record InvitationBody(
    Guid Id,
    string Email,
    string Role,
    DateTimeOffset CreatedAt,
    DateTimeOffset ExpiresAt,
    string Mail,
    string? MailError,
    string? Url
)
{
    public static InvitationBody Of(AccountLink link, string? url = null) =>
        new(link.Id, link.Email, link.Role.Name(), link.CreatedAt, link.ExpiresAt, link.Mail, link.MailError, url);
}

/// <param name="Next">Send as <c>after</c> to get the next page. Absent on the last page.</param>
public sealed record InvitationsBody(IReadOnlyList<InvitationBody> Invitations, string? Next);

/// <summary>Routes of <c>/api/v1/invitations</c>, for admins.</summary>
internal static class InvitationRoutes
{
    private const int DefaultSeconds = 7 * 24 * 3600;
    private const int MaxSeconds = 30 * 24 * 3600;

    private const string Fields = $$"""
        "id":"{{Example.Key}}","email":"user@example.com","role":"viewer","mail":"pending",
        "created_at":"2025-01-17T09:50:00Z","expires_at":"2025-01-24T09:50:00Z"
        """;

    public static void MapInvitations(this IEndpointRouteBuilder routes)
    {
        var invitations = routes.MapGroup("/api/v1/invitations").RequireAuthorization(AccountAuthentication.AdminOnly);
        invitations
            .MapPost("/", CreateAsync)
            .Describe("createInvitation", "Invite an email address")
            .Note("Replaces an earlier invitation of the address. With a mail server, the invitation is also mailed.")
            .Takes<InvitationRequest>("""{"email":"user@example.com","role":"viewer"}""")
            .Returns<InvitationBody>(201, "The invitation with its link.")
            .WithExample($$"""{{{Fields}},"url":"https://video.example.com/web/join#{{LinkRoutes.TokenExample}}"}""")
            .Fails(Problems.EmailTaken, Problems.RegistrationClosed);
        invitations
            .MapGet("/", ListAsync)
            .Describe("listInvitations", "List the open invitations")
            .Reads(Parameters.Paging)
            .Returns<InvitationsBody>(200, "A page of invitations.", $$"""{"invitations":[{{{Fields}}}]}""");
        invitations
            .MapDelete("/{invitationId}", RevokeAsync)
            .Describe("revokeInvitation", "Revoke an invitation")
            .Returns(204, "Its link no longer works.");
    }

    private static async Task<IResult> CreateAsync(
        Caller caller,
        InvitationRequest request,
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

        if (options.Value.Refuse(request.Email) is { } refusal)
        {
            return refusal;
        }

        if (RoleNames.Parse(request.Role ?? Role.User.Name()) is not { } role)
        {
            return UserRoutes.NoRole;
        }

        if (request.ExpiresIn is < 1 or > MaxSeconds)
        {
            return Problems.InvalidField.ToResult($"expires_in must be between 1 and {MaxSeconds} seconds.");
        }

        if (await users.FindAsync(request.Email!, ct) is not null)
        {
            return Problems.EmailTaken.ToResult();
        }

        var life = TimeSpan.FromSeconds(request.ExpiresIn ?? DefaultSeconds);
        return await links.InviteAsync(caller.UserId, request.Email!, role, life, mail.Value.IsEnabled, ct) is { } issued
            ? PlainJson.Answer(
                InvitationBody.Of(issued.Link, issued.UrlAt(options.Value.PublicUrl)),
                AccountJson.Default.InvitationBody,
                statusCode: Status201Created
            )
            : Problems.Forbidden.ToResult();
    }

    private static async Task<IResult> ListAsync(LinkStore links, string? after, int? limit, CancellationToken ct)
    {
        if (Page.Read(after, limit, out var page) is { } refusal)
        {
            return refusal;
        }

        var (shown, next) = page.Cut(await links.ListInvitationsAsync(page.Below, page.Asked, ct), link => link.Id);
        return PlainJson.Answer(
            new InvitationsBody([.. shown.Select(link => InvitationBody.Of(link))], next),
            AccountJson.Default.InvitationsBody
        );
    }

    private static async Task<IResult> RevokeAsync(string invitationId, LinkStore links, CancellationToken ct) =>
        Guid.TryParseExact(invitationId, "D", out var id) && await links.RevokeInvitationAsync(id, ct)
            ? TypedResults.NoContent()
            : Problems.UnknownInvitation.ToResult();
}
