using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text.Json;
using Lifecycle.Tests.Access;
using Testing.Lti;
using VideoPlatform.Management.Lti.Protocol;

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

    [Fact]
    public async Task An_older_Canvas_gets_grades_after_a_registration_and_can_register_again()
    {
        _lms.Dialect = LmsDialect.Canvas;
        await _admin.ExpectAsync($"DELETE {_platform}", null, "204");
        _platform = $"lti/platforms/{(await RegisterAsync("201")).Field("id")}";
        Assert.EndsWith("/logo.svg", $"{_lms.Registered!["logo_uri"]}");
        Assert.StartsWith("Add a video", $"{_lms.Registered[TestLms.ToolConfiguration]!["description"]}");
        Assert.Equal("", await StepsAsync());

        await _admin.ExpectAsync($"PATCH {_platform}", new { name = "Ours", deployment_ids = "2" }, "200");
        var again = await RegisterAsync("200");
        Assert.Equal("Ours [\"2\",\"1\"]", $"{again.Field("name")} {again.Field("deployment_ids")}");

        await ConnectAsync(_teacher = await LaunchAsync("teacher", "a"), _owner);
        Assert.Equal("launch", await StepsAsync());
        var pupil = await LaunchAsync("pupil", "a", await LinkAsync(isGraded: true));
        Assert.Equal("keys launch link", await StepsAsync());
        await PlayAsync(pupil, _video, 0, 40);
        Assert.Equal(40, await GradeAsync());
        Assert.Equal("grade keys launch link", await StepsAsync());

        async Task<JsonElement> RegisterAsync(string expected)
        {
            var code = (await _admin.ExpectAsync("POST lti/registration-link", null, "201")).Field("url").Split("code=")[1];
            var body = new
            {
                code,
                openid_configuration = $"{_lms.Issuer}/openid",
                registration_token = "to-register",
            };
            var platform = await _host.Http.ExpectAsync("POST auth/lti/register", body, expected);
            await _host.Http.ExpectAsync("POST auth/lti/register", body, "404 unknown-link");
            return platform;
        }
    }

    [Fact]
    public async Task The_check_tells_whether_the_platform_can_fetch_our_keys()
    {
        (var ours, _lms.ToolKeys) = (_lms.ToolKeys, new(_lms.ToolKeys, "/blocked"));
        Assert.Contains("signature", (await _admin.ExpectAsync($"POST {_platform}/check", null, "400 lti-refused")).Field("detail"));
        Assert.Equal("launch", await StepsAsync());

        _lms.ToolKeys = ours;
        await _admin.ExpectAsync($"POST {_platform}/check", null, "204");
        Assert.Equal("keys launch", await StepsAsync());
    }

    [Fact]
    public async Task An_admin_of_the_platform_picks_with_their_own_account_and_gains_no_right()
    {
        await LinkAsync();
        var claims = _lms.ClaimsOf("guest", "a");
        Assert.DoesNotContain("is_guest", $"{await OpenAsync(await LaunchAsync(_lms.ClaimsOf("pupil", "a")))}");
        claims[$"{TestLms.Claim}roles"]!.AsArray().RemoveAt(0);
        _teacher = await LaunchAsync(claims);

        var visit = await OpenAsync(_teacher);
        Assert.Equal("picking True False", $"{visit.Field("state")} {visit.Field("is_guest")} {visit.Field("can_share")}");
        await _teacher.ExpectAsync("POST lti/session/upload-token", null, "403 forbidden");

        var (id, token) = await _host.RegisterAsync(Ct);
        using var account = _host.Client(token);
        await ConnectAsync(_teacher, account);
        Assert.Equal("active", await StateAsync("a", await LinkAsync(id: await VideoAsync(id))));
        await account.ExpectAsync($"GET videos/{_video}", null, "404 unknown-video");

        await account.ExpectAsync("DELETE auth/lti/connections", null, "204");
        Assert.Equal("viewer", (await _admin.ExpectAsync($"GET users/{await AccountOfAsync("guest")}", null, "200")).Field("role"));
    }

    [Theory]
    [InlineData("editor_button", "False")]
    [InlineData("link_selection", "True")]
    [InlineData("assignment_selection", "True suggested")]
    public async Task Canvas_offers_a_grade_by_its_placement(string placement, string expected)
    {
        var claims = _lms.ClaimsOf("teacher", "a");
        claims["https://www.instructure.com/placement"] = placement;

        var visit = await OpenAsync(await LaunchAsync(claims));

        Assert.Equal(expected, $"{visit.Field("is_graded")}{(visit.TryGetProperty("suggests_grade", out _) ? " suggested" : "")}");
    }

    [Fact]
    public async Task Blackboard_gets_its_subject_and_can_register_from_a_subdomain()
    {
        _lms.Dialect = LmsDialect.Blackboard;
        Assert.Equal("active", await StateAsync("a", await LinkAsync()));

        string[] hosts = ["lms.example", "developer.lms.example", "otherlms.example", "lms.example.org", "lms.example:8443"];
        Assert.Equal(hosts[..2], hosts.Where(host => LtiValues.IsInDomain(new($"https://{host}/openid"), new("https://lms.example"))));
    }

    private async Task<string> StepsAsync() =>
        string.Join(
            ' ',
            (await PlatformAsync()).GetProperty("steps").EnumerateArray().Select(step => $"{step}").Order(StringComparer.Ordinal)
        );
}
