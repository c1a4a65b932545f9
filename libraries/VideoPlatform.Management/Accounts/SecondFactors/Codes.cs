using System.Security.Cryptography;
using System.Text;
using OtpNet;

namespace VideoPlatform.Management.Accounts.SecondFactors;

/// <summary>The codes of authenticator apps (RFC 6238, with the defaults that all apps know), and recovery codes.</summary>
internal static class Codes
{
    private const int RecoveryCodes = 10;
    private const int AppDigits = 6;
    private const int MaxIssuerChars = 30;

    /// <summary>Without the letters that are taken for digits. Sixteen of them have 80 bits, so a fast hash is enough.</summary>
    private const string Alphabet = "0123456789abcdefghjkmnpqrstvwxyz";

    public static string NewSecret() => Base32Encoding.ToString(RandomNumberGenerator.GetBytes(20));

    /// <summary>Returns what the QR code holds. Apps split its label at the first colon.</summary>
    public static string UriOf(string secret, string email, string site)
    {
        var issuer = string.Concat(site.Replace(':', ' ').EnumerateRunes().Take(MaxIssuerChars));
        return new OtpUri(OtpType.Totp, secret, email, issuer).ToString();
    }

    /// <returns>The 30 seconds for which the code is right. Those before and after now count too, because clocks differ.</returns>
    public static long? StepOf(string secret, string? code, DateTimeOffset now) =>
        Plain(code) is { Length: AppDigits } digits
        && new Totp(Base32Encoding.ToBytes(secret)).VerifyTotp(now.UtcDateTime, digits, out var step, new(previous: 1, future: 1))
            ? step
            : null;

    public static string[] NewRecoveryCodes() =>
        [
            .. Enumerable
                .Range(0, RecoveryCodes)
                .Select(_ => string.Join('-', RandomNumberGenerator.GetString(Alphabet, 16).Chunk(4).Select(part => new string(part)))),
        ];

    public static byte[] HashOf(Guid userId, string recoveryCode) =>
        SHA256.HashData(Encoding.UTF8.GetBytes($"{userId} {Plain(recoveryCode).Replace('o', '0').Replace('l', '1').Replace('i', '1')}"));

    /// <summary>Apps show a space in the middle, and a keyboard can write full-width digits.</summary>
    private static string Plain(string? code) =>
        string.Concat(
            $"{code}"
                .Where(char.IsLetterOrDigit)
                .Select(each => char.IsDigit(each) ? (char)('0' + char.GetNumericValue(each)) : char.ToLowerInvariant(each))
        );
}
