using System.Security.Cryptography;
using System.Text.Json;
using Microsoft.AspNetCore.DataProtection;

namespace VideoPlatform.Web.Sessions;

/// <summary>What the page for the second factor shows next. It travels in an encrypted cookie, so that any replica can continue.</summary>
/// <param name="Next">The page after it.</param>
internal sealed record CodeStep(string? Next)
{
    public const string Page = "/web/code";

    private const string Name = "videoplatform-code";

    /// <summary>With this, the cookie still fits 4,096 bytes.</summary>
    private const int MaxNextLength = 1000;

    /// <summary>Of a sign-in that waits for a code.</summary>
    public string? Challenge { get; init; }

    /// <summary>What the form before it has done: one of the pages' texts.</summary>
    public string? Notice { get; init; }

    public TotpSetup? Setup { get; init; }

    /// <summary>Whether the setup is part of a sign-in.</summary>
    public bool IsRequired { get; init; }

    public IReadOnlyList<string>? RecoveryCodes { get; init; }

    public static CodeStep? Read(HttpContext context)
    {
        try
        {
            return context.Request.Cookies[Name] is { Length: > 0 } text
                ? JsonSerializer.Deserialize<CodeStep>(ProtectorOf(context).Unprotect(text))
                : null;
        }
        catch (CryptographicException)
        {
            return null;
        }
    }

    public static void Forget(HttpContext context)
    {
        if (context.Request.Cookies.ContainsKey(Name))
        {
            context.Response.Cookies.Delete(Name, OptionsOf(context));
        }
    }

    public void Keep(HttpContext context)
    {
        var text = JsonSerializer.Serialize(Next?.Length > MaxNextLength ? this with { Next = null } : this);
        context.Response.Cookies.Append(
            Name,
            ProtectorOf(context).Protect(text),
            new(OptionsOf(context)) { MaxAge = TimeSpan.FromMinutes(15) }
        );
    }

    /// <summary>Lax, because the identity provider's redirect leads to the page.</summary>
    private static CookieOptions OptionsOf(HttpContext context) =>
        new()
        {
            HttpOnly = true,
            SameSite = SameSiteMode.Lax,
            Secure = context.Request.IsHttps,
            Path = "/web",
        };

    private static IDataProtector ProtectorOf(HttpContext context) => context.RequestServices.GetDataProtector(Name);
}
