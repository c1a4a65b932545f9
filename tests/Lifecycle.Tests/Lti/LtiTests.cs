using System.Text.Json;
using System.Text.Json.Nodes;
using Lifecycle.Tests.Access;
using Microsoft.IdentityModel.Tokens;
using Testing.Lti;

namespace Lifecycle.Tests.Lti;

/// <summary>Each test has a platform of its own, whose instructor has connected an account with a private video.</summary>
public sealed partial class LtiTests(SharedStore shared) : IClassFixture<SharedStore>, IAsyncLifetime
{
    private static readonly (string, string) _allowsLms = ("webhooks:allowedHosts:0", "localhost");

    private readonly System.Collections.Concurrent.ConcurrentBag<HttpClient> _clients = [];
    private ApiHost _host = null!;
    private TestLms _lms = null!;
    private HttpClient _admin = null!;
    private HttpClient _owner = null!;
    private HttpClient _teacher = null!;
    private string _platform = "";
    private Guid _ownerId;
    private Guid _video;

    public async ValueTask InitializeAsync()
    {
        _host = await shared.HostAsync(_allowsLms);
        _lms = await TestLms.StartAsync(new(_host.Http.BaseAddress!, "/api/v1/auth/lti/keys"));
        _clients.Add(_admin = await _host.AsAdminAsync());
        _platform = $"lti/platforms/{(await _admin.ExpectAsync("POST lti/platforms", _lms.Settings, "201")).Field("id")}";
        (_ownerId, var token) = await _host.RegisterAsync(Ct);
        _clients.Add(_owner = _host.Client(token));
        _video = await VideoAsync(_ownerId);
        _teacher = await LaunchAsync("teacher", "a");
        await ConnectAsync(_teacher, _owner);
    }

    public async ValueTask DisposeAsync()
    {
        await _admin.TryAsync($"DELETE {_platform}", null);
        _clients.ToList().ForEach(client => client.Dispose());
        await _lms.DisposeAsync();
    }

    private static async Task ConnectAsync(HttpClient launch, HttpClient account) =>
        await launch.ExpectAsync("POST lti/session/account", await account.ExpectAsync("POST auth/lti/connections", null, "201"), "204");

    private static Task<JsonElement> OpenAsync(HttpClient launch) => launch.ExpectAsync("GET lti/session", null, "200");

    private async Task<Guid> VideoAsync(Guid owner)
    {
        var video = await shared.Store.UploadedAsync(owner);
        await shared.Store.FinishAsync(await shared.Store.ClaimAsync());
        await _admin.ExpectAsync($"PATCH videos/{video}", new { visibility = "private", title = "Cells" }, "200");
        return video;
    }

    /// <returns>The body of a launch that follows a new login.</returns>
    private async Task<object> SignAsync(JsonObject claims, SecurityKey? key = null)
    {
        var login = await _host.Http.ExpectAsync($"GET auth/lti/login?iss={_lms.Issuer}&client_id={_lms.ClientId}", null, "200");
        claims["nonce"] ??= login.Field("url").Split("nonce=")[1];
        return new { id_token = _lms.Sign(claims, key), nonce_verifier = login.Field("nonce_verifier") };
    }

    private Task<HttpClient> LaunchAsync(string person, string course, string? link = null, string? history = null) =>
        LaunchAsync(_lms.ClaimsOf(person, course, link, history));

    private async Task<HttpClient> LaunchAsync(JsonObject claims)
    {
        var client = _host.Client();
        _clients.Add(client);
        var launch = await client.ExpectAsync("POST auth/lti/launch", await SignAsync(claims), "200");
        client.DefaultRequestHeaders.Add("X-Lti-Session", launch.Field("session"));
        return client;
    }

    private async Task<string> LinkAsync(bool isGraded = false, string kind = "video", object? id = null) =>
        await _lms.AcceptLinkAsync(
            (
                await _teacher.ExpectAsync(
                    "POST lti/session/links",
                    new
                    {
                        kind,
                        id = id ?? _video,
                        isGraded,
                    },
                    "200"
                )
            ).Field("jwt")
        );

    private async Task<string> StateAsync(string course, string link, string? history = null)
    {
        var visit = await OpenAsync(await LaunchAsync($"pupil of {course}", course, link, history));
        Assert.Equal(visit.Field("state") == "active", visit.TryGetProperty("content", out _));
        return visit.Field("state");
    }

    private Task<Guid> AccountOfAsync(string person) =>
        shared.Store.ScalarAsync<Guid>("select user_id from lti_identities where subject = $1", person);
}
