namespace VideoPlatform.Management.Accounts.SecondFactors;

/// <param name="Required">Whether the operator requires a second factor of this account.</param>
public sealed record TotpBody(bool Enabled, bool Required, int RecoveryCodesLeft);

/// <param name="Password">An account without one needs a login that is at most 10 minutes old instead.</param>
public sealed record TotpPasswordRequest(string? Password);

public sealed record ChallengeRequest(string? Challenge);

/// <param name="Secret">In Base32, for typing into the app.</param>
/// <param name="Uri">For a QR code.</param>
/// <param name="Challenge">Send it with the app's first code within 15 minutes.</param>
public sealed record TotpSetupBody(string Secret, string Uri, string Challenge);

/// <param name="Code">From the app. A recovery code also works for a login.</param>
/// <param name="ReplaceKeys">With a setup, true revokes the additional API keys and replaces the default one.</param>
public sealed record TotpCodeRequest(string? Challenge, string? Code, bool? ReplaceKeys = null);

/// <param name="RecoveryCodes">Each works once in place of the app's code. They are not shown again.</param>
public sealed record RecoveryCodesBody(IReadOnlyList<string> RecoveryCodes);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(TotpBody))]
[JsonSerializable(typeof(TotpPasswordRequest))]
[JsonSerializable(typeof(ChallengeRequest))]
[JsonSerializable(typeof(TotpSetupBody))]
[JsonSerializable(typeof(TotpCodeRequest))]
[JsonSerializable(typeof(RecoveryCodesBody))]
[JsonSerializable(typeof(Challenge))]
internal sealed partial class TotpJson : JsonSerializerContext;
