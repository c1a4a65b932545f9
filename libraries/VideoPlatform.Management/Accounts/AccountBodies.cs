using VideoPlatform.Management.Requests;

namespace VideoPlatform.Management.Accounts;

public sealed record AccountRequest([property: Field(FieldSyntax.Trimmed)] string? Email, string? Password);

/// <param name="Code">From the authenticator app, or a recovery code. Ignored if the account has no second factor.</param>
public sealed record LoginRequest([property: Field(FieldSyntax.Trimmed)] string? Email, string? Password, string? Code = null);

public sealed record RegisteredBody(Guid Id, string Email, string ApiKey);

/// <param name="Quota">Videos allowed per day; 0 means no quota.</param>
/// <param name="UsedQuota">Videos used today.</param>
/// <param name="RecoveryCodes">Present if this login has set up a second factor.</param>
public sealed record LoginBody(
    string Token,
    Guid UserId,
    string Email,
    string ApiKey,
    int Quota,
    long UsedQuota,
    IReadOnlyList<string>? RecoveryCodes = null
);

public sealed record PasswordRequest(string? OldPassword, string? NewPassword);

public sealed record EmailRequest([property: Field(FieldSyntax.Trimmed)] string? Email, string? Password);

/// <param name="KeepContent">True leaves the videos, playlists and channels to the admins, and lets them go on playing.</param>
public sealed record CloseRequest(string? Password, bool? KeepContent = null);

/// <param name="Current">Whether this login made the request.</param>
public sealed record LoginRow(Guid Id, string Client, bool Current, DateTimeOffset CreatedAt, DateTimeOffset ExpiresAt);

public sealed record LoginsBody(IReadOnlyList<LoginRow> Logins);

/// <param name="Registration"><c>open</c>, <c>invite</c> or <c>closed</c>.</param>
/// <param name="EmailDomains">The domains that new addresses must have. Empty: all.</param>
/// <param name="Mail">Whether the platform sends mail.</param>
/// <param name="Sso">The name of the identity provider. Absent without single sign-on.</param>
/// <param name="DefaultVisibility">What an account's new videos get unless the upload names another.</param>
public sealed record SignInOptionsBody(
    string Registration,
    IReadOnlyList<string> EmailDomains,
    bool PasswordLogin,
    bool Mail,
    string? Sso,
    string DefaultVisibility
);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(AccountRequest))]
[JsonSerializable(typeof(LoginRequest))]
[JsonSerializable(typeof(LinkResetRequest))]
[JsonSerializable(typeof(TestMailRequest))]
[JsonSerializable(typeof(TestMailBody))]
[JsonSerializable(typeof(RegisteredBody))]
[JsonSerializable(typeof(LoginBody))]
[JsonSerializable(typeof(PasswordRequest))]
[JsonSerializable(typeof(EmailRequest))]
[JsonSerializable(typeof(CloseRequest))]
[JsonSerializable(typeof(LoginsBody))]
[JsonSerializable(typeof(ApiKeyRequest))]
[JsonSerializable(typeof(ApiKeyBody))]
[JsonSerializable(typeof(ApiKeysBody))]
[JsonSerializable(typeof(DefaultApiKeyBody))]
[JsonSerializable(typeof(UserBody))]
[JsonSerializable(typeof(UsersBody))]
[JsonSerializable(typeof(UserChangeRequest))]
[JsonSerializable(typeof(SignInOptionsBody))]
[JsonSerializable(typeof(ResetRequest))]
[JsonSerializable(typeof(ResetLinkBody))]
[JsonSerializable(typeof(LinkRequest))]
[JsonSerializable(typeof(LinkPasswordRequest))]
[JsonSerializable(typeof(LinkBody))]
[JsonSerializable(typeof(InvitationRequest))]
[JsonSerializable(typeof(InvitationBody))]
[JsonSerializable(typeof(InvitationsBody))]
internal sealed partial class AccountJson : JsonSerializerContext;
