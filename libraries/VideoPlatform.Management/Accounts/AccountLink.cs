using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;

namespace VideoPlatform.Management.Accounts;

public enum LinkKind
{
    /// <summary>Creates an account with the address and role that an admin chose.</summary>
    Invitation,

    /// <summary>Creates an account for the reader of a mailbox.</summary>
    Registration,

    /// <summary>Sets a new password.</summary>
    Reset,

    /// <summary>Confirms an account's new address.</summary>
    Email,
}

/// <summary>A link that works once, until it expires.</summary>
/// <param name="Role">Of the account that the link creates.</param>
/// <param name="UserId">The account that the link changes.</param>
/// <param name="Mail"><c>none</c>, <c>pending</c>, <c>sent</c> or <c>failed</c>.</param>
public sealed record AccountLink(
    Guid Id,
    LinkKind Kind,
    string Email,
    Role Role,
    Guid? UserId,
    DateTimeOffset CreatedAt,
    DateTimeOffset ExpiresAt,
    string Mail,
    string? MailError
)
{
    internal const string Columns = """
        id, kind, email, role, user_id, created_at, expires_at,
        case when mail_due is not null then 'pending' when mail_error is not null then 'failed' when mail_attempts > 0 then 'sent'
            else 'none' end as mail, mail_error
        """;

    public static string NameOf(LinkKind kind) => kind.ToString().ToLowerInvariant();

    internal static string NewToken() => Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(32));

    /// <summary>Tokens are random, so a fast hash is enough.</summary>
    internal static byte[] HashOf(string token) => SHA256.HashData(Encoding.UTF8.GetBytes(token));

    internal static AccountLink Map(NpgsqlDataReader row) => row.Map(rows => rows.GetRowParser<AccountLink>());
}

/// <summary>A link with its token, which exists only in memory. Not a record, so that it cannot print itself into a log.</summary>
public sealed class IssuedLink(AccountLink link, string token) : IDueItem
{
    public Guid Id => link.Id;

    public int Attempt { get; init; }

    public AccountLink Link => link;

    public string Token => token;

    /// <summary>Puts the token into the fragment, which browsers do not send, so that no proxy can log it.</summary>
    public string UrlAt(string publicUrl)
    {
        var page = link.Kind switch
        {
            LinkKind.Reset => "reset",
            LinkKind.Email => "verify",
            _ => "join",
        };
        return $"{publicUrl.TrimEnd('/')}/web/{page}#{token}";
    }
}
