using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text.Json;
using Lifecycle.Tests.Access;

namespace Lifecycle.Tests.Lti;

public sealed partial class LtiTests
{
    [Fact]
    public async Task A_login_can_lack_the_issuers_last_slash_but_a_token_cannot()
    {
        await _admin.ExpectAsync($"DELETE {_platform}", null, "204");
        var settings = JsonSerializer.SerializeToNode(_lms.Settings)!;
        var claims = _lms.ClaimsOf("pupil", "a");
        (settings["issuer"], claims["iss"]) = ($"{_lms.Issuer}/", $"{_lms.Issuer}/");
        _platform = $"lti/platforms/{(await _admin.ExpectAsync("POST lti/platforms", settings, "201")).Field("id")}";

        await OpenAsync(await LaunchAsync(claims));

        Assert.Contains("issuer", await RefusalAsync(await SignAsync(_lms.ClaimsOf("pupil", "a"))));
    }

    [Fact]
    public async Task An_instructors_name_can_come_in_parts()
    {
        var claims = _lms.ClaimsOf("teacher 2", "a");
        (claims["name"], claims["given_name"], claims["family_name"]) = (null, "Ada", "Byron");

        await LaunchAsync(claims);

        Assert.StartsWith(
            "AdaByron.",
            (await _admin.ExpectAsync($"GET users/{await AccountOfAsync("teacher 2")}", null, "200")).Field("email")
        );
    }

    [Fact]
    public async Task An_admin_gets_the_published_key_as_PEM()
    {
        var pem = (await _admin.ExpectAsync("GET lti/platforms", null, "200")).Field("public_key");

        Assert.StartsWith("-----BEGIN PUBLIC KEY-----", pem);
        using var key = RSA.Create();
        key.ImportFromPem(pem);
        var published = (await _host.Http.ExpectAsync("GET auth/lti/keys", null, "200")).GetProperty("keys")[0];
        Assert.Equal(published.Field("n"), Base64Url.EncodeToString(key.ExportParameters(includePrivateParameters: false).Modulus));
    }
}
