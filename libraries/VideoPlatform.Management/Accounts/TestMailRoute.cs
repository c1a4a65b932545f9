using Lifecycle.Contracts.Addresses;
using VideoPlatform.Management.Branding;
using VideoPlatform.Management.Mail;
using VideoPlatform.ServiceDefaults.Languages;

namespace VideoPlatform.Management.Accounts;

/// <param name="To">The recipient's address.</param>
public sealed record TestMailRequest(string? To);

/// <param name="Sent">Whether the mail server has accepted it.</param>
/// <param name="Error">Otherwise the step that failed, with the server's words.</param>
public sealed record TestMailBody(bool Sent, string? Error);

/// <summary>Lets an admin try the mail settings.</summary>
internal static class TestMailRoute
{
    /// <summary>Less than the web client waits.</summary>
    private static readonly TimeSpan _within = TimeSpan.FromSeconds(20);

    public static void MapTestMail(this IEndpointRouteBuilder routes) =>
        routes
            .Tagged("Mail", "The server for invitations and password resets.")
            .MapPost("/api/v1/system/test-mail", SendAsync)
            .RequireAuthorization(AccountAuthentication.AdminOnly)
            .Describe("sendTestMail", "Send a test mail now, without retries")
            .Takes<TestMailRequest>("""{"to":"admin@example.com"}""")
            .Returns<TestMailBody>(200, "The result of the attempt.", """{"sent":true}""");

    private static async Task<IResult> SendAsync(
        TestMailRequest request,
        HttpRequest http,
        MailSender sender,
        SiteStore site,
        IOptions<MailOptions> mail,
        IOptions<AccountOptions> accounts,
        CancellationToken ct
    )
    {
        var to = request.To?.Trim();
        if (!EmailAddress.IsValid(to))
        {
            return Problems.InvalidField.ToResult("to must be an email address.");
        }

        var language = SiteLanguages.AcceptedBy(http) ?? SiteLanguages.English;
        var text =
            language.Say("An admin has tested that {0} can send mail.", accounts.Value.PublicUrl)
            + Letterheads.SignatureOf(await site.GetAsync(ct), language);
        var error = mail.Value.IsEnabled
            ? (await sender.SendAsync(to, (language.Say("Test mail"), text), _within, ct))?.Reason
            : "No mail server is configured. Set Mail:Host.";
        if (error is null)
        {
            await site.NoteTestMailAsync(ct);
        }

        return PlainJson.Answer(new TestMailBody(error is null, error), AccountJson.Default.TestMailBody);
    }
}
