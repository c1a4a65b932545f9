namespace Lifecycle.Tests.Access;

/// <summary>The responses of a provider's token endpoint and SMTP server. docs/tested.md names the sources.</summary>
/// <param name="Challenge">Precedes the refusal, and needs an empty line in reply.</param>
internal sealed record MailProvider(
    int ErrorStatus,
    string ErrorBody,
    string Extensions,
    string Acceptance,
    string? Challenge,
    string Refusal
)
{
    /// <summary>The error also quotes the client's secret, to show that it would be masked.</summary>
    public static MailProvider Exchange { get; } =
        new(
            401,
            """
            {"error":"invalid_client","error_description":"AADSTS7000215: Invalid client secret provided. hush\r\nTrace ID: 1",
             "error_codes":[7000215],"timestamp":"2026-01-01 00:00:00Z","trace_id":"1","correlation_id":"2",
             "error_uri":"https://login.microsoftonline.com/error?code=7000215"}
            """,
            "250 AUTH LOGIN XOAUTH2",
            "235 2.7.0 Authentication successful",
            null,
            "535 5.7.3 Authentication unsuccessful [host.prod.outlook.com]"
        );

    public static MailProvider Gmail { get; } =
        new(
            400,
            """{"error":"invalid_grant","error_subtype":"invalid_rapt","error_description":"reauth related error"}""",
            "250-SIZE 35651584\r\n250-8BITMIME\r\n250-AUTH LOGIN PLAIN XOAUTH XOAUTH2\r\n250-ENHANCEDSTATUSCODES\r\n250 PIPELINING",
            "235 2.7.0 Accepted",
            "334 " + Convert.ToBase64String("""{"status":"401","schemes":"bearer mac","scope":"https://mail.google.com/"}"""u8),
            "535-5.7.1 Username and Password not accepted. Learn more at\r\n535 5.7.1 https://support.google.com/mail/?p=BadCredentials"
        );
}
