using System.Text.Json;
using OtpNet;

namespace Lifecycle.Tests.Access;

/// <summary>The app of an account that has a second factor.</summary>
internal sealed record Authenticator(TestStore Store, string Secret, string[] RecoveryCodes)
{
    public static string CodeOf(string secret, int seconds = 0) =>
        new Totp(Base32Encoding.ToBytes(secret)).ComputeTotp(TimeProvider.System.GetUtcNow().UtcDateTime.AddSeconds(seconds));

    public static async Task<Authenticator> SetUpAsync(TestStore store, HttpClient login, bool replacesKeys = false)
    {
        var setup = await login.ExpectAsync("POST auth/totp", new { ApiHost.Password }, "200");
        return Of(store, setup, await login.ExpectAsync("POST auth/totp/confirm", AnswerTo(setup, replacesKeys), "200"));
    }

    public static object AnswerTo(JsonElement setup, bool replacesKeys = false) =>
        new
        {
            challenge = setup.Field("challenge"),
            code = CodeOf(setup.Field("secret")),
            replace_keys = replacesKeys,
        };

    public static Authenticator Of(TestStore store, JsonElement setup, JsonElement finished) =>
        new(store, setup.Field("secret"), [.. finished.GetProperty("recovery_codes").EnumerateArray().Select(code => $"{code}")]);

    /// <summary>Stands in for waiting 30 s.</summary>
    public async Task<string> NextAsync()
    {
        await Store.ExecuteAsync("update second_factors set last_step = 0");
        return CodeOf(Secret);
    }
}
