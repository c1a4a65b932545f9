namespace VideoPlatform.Client;

/// <param name="DailyQuota">The account's own limit; null if the platform's applies.</param>
/// <param name="Quota">Videos a day; 0 for no limit. Only of a single account.</param>
public sealed record Account(
    Guid Id,
    string Email,
    string Role,
    string Tier,
    int? DailyQuota,
    DateTimeOffset CreatedAt,
    int Quota,
    long UsedQuota,
    DateTimeOffset? QuotaResetsAt,
    bool Disabled = false,
    bool HasPassword = true,
    bool HasSso = false
)
{
    /// <summary>Whether it only holds the content that a person has left to the admins.</summary>
    public bool HasLeft { get; init; }

    /// <summary>Whether it has a second factor.</summary>
    public bool HasTotp { get; init; }

    [JsonIgnore]
    public bool IsViewer => Role == "viewer";

    [JsonIgnore]
    public bool IsAdmin => string.Equals(Role, "admin", StringComparison.OrdinalIgnoreCase);
}

public sealed record AccountList(IReadOnlyList<Account> Users, string? Next);

public sealed record InvitationInfo(Guid Id, string Email, string Role, DateTimeOffset ExpiresAt, string Mail, string? MailError);

public sealed record InvitationList(IReadOnlyList<InvitationInfo> Invitations, string? Next);

public sealed record CreatedLink(string Url);

public sealed record CheckedLink(string Email)
{
    public bool NeedsCode { get; init; }
}

public sealed record LoginAnswer(string Token)
{
    /// <summary>Only if this login has set up a second factor.</summary>
    public IReadOnlyList<string>? RecoveryCodes { get; init; }
}

public sealed record TotpInfo(bool Enabled, bool Required, int RecoveryCodesLeft);

/// <param name="Uri">For a QR code.</param>
public sealed record TotpSetup(string Secret, string Uri, string Challenge);

public sealed record RecoveryCodeList(IReadOnlyList<string> RecoveryCodes);

public sealed record LoginInfo(Guid Id, string Client, bool Current, DateTimeOffset CreatedAt, DateTimeOffset ExpiresAt);

public sealed record LoginList(IReadOnlyList<LoginInfo> Logins);

/// <param name="Key">Only in the answer that creates the key.</param>
public sealed record ApiKeyInfo(Guid Id, string Name, string? Shown, DateTimeOffset CreatedAt, DateTimeOffset? LastUsedAt, string? Key);

public sealed record ApiKeyList(IReadOnlyList<ApiKeyInfo> ApiKeys);

public sealed record DefaultApiKey(string ApiKey);

/// <param name="PrivateKey">Only in the answer that creates the key.</param>
public sealed record SigningKeyInfo(
    string Id,
    string Name,
    string Algorithm,
    string PublicKey,
    string? PrivateKey,
    DateTimeOffset CreatedAt
);

public sealed record SigningKeyList(IReadOnlyList<SigningKeyInfo> SigningKeys);
