using VideoPlatform.ServiceDefaults.Languages;

namespace VideoPlatform.Management.Accounts;

/// <summary>Writes the mail for a link. It contains no text from the request, so it is of no use to spammers.</summary>
internal static class LinkMessage
{
    public static (string Subject, string Text) Create(IssuedLink issued, Letterhead head)
    {
        var (language, site, url, signature) = head;
        var (subject, request) = issued.Link.Kind switch
        {
            LinkKind.Invitation => (
                language.Say("Your invitation to {0}", site),
                language.Say("Open this link to accept the invitation and create your account:")
            ),
            LinkKind.Registration => (
                language.Say("Create your account at {0}", site),
                language.Say("Open this link to choose a password and create your account:")
            ),
            LinkKind.Reset => (language.Say("Reset your password at {0}", site), language.Say("Open this link to choose a new password:")),
            _ => (
                language.Say("Confirm your address at {0}", site),
                language.Say("Open this link to make this the address of your account:")
            ),
        };
        return (subject, BodyOf(request, issued.UrlAt(url), issued.Link.ExpiresAt, language) + signature);
    }

    public static string BodyOf(string request, string url, DateTimeOffset expiresAt, Language language) =>
        $"""
            {request}

            {url}

            {language.Say("It works once, until {0:d MMMM yyyy, HH:mm} UTC.", expiresAt.UtcDateTime)}
            {language.Say("If you did not expect this mail, you can ignore it.")}
            """;
}
