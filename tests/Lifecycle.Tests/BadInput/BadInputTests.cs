using System.Net;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using FsCheck;
using FsCheck.Fluent;
using Microsoft.AspNetCore.Routing;

namespace Lifecycle.Tests.BadInput;

/// <summary>
/// Sends random malformed requests to every route. No response may be a 5xx or reveal internals, and every error must be a problem
/// document. A new route needs a row in <see cref="Routes"/>, and <see cref="KnownAsync"/> creates the resources that its template names.
/// </summary>
public sealed partial class BadInputTests(SharedStore shared) : IClassFixture<SharedStore>, IAsyncLifetime
{
    private static readonly int _requestsPerRoute = Amount.Of(usual: 5, full: 200);

    public static TheoryData<string, string> Routes =>
        new()
        {
            { "POST", "/api/v1/auth/register" },
            { "POST", "/api/v1/auth/login" },
            { "GET", "/api/v1/auth/me" },
            { "GET", "/api/v1/auth/totp" },
            { "POST", "/api/v1/auth/totp" },
            { "POST", "/api/v1/auth/totp/recovery-codes" },
            { "POST", "/api/v1/auth/totp/remove" },
            { "DELETE", "/api/v1/users/{userId}/totp" },
            { "POST", "/api/v1/auth/totp/confirm" },
            { "POST", "/api/v1/auth/totp/enroll" },
            { "POST", "/api/v1/auth/totp/login" },
            { "POST", "/api/v1/auth/offer" },
            { "POST", "/api/v1/auth/offer/accept" },
            { "POST", "/api/v1/auth/offer/join" },
            { "DELETE", "/api/v1/users/{userId}" },
            { "POST", "/api/v1/users/{userId}/reset-link" },
            { "POST", "/api/v1/invitations" },
            { "POST", "/api/v1/invitations/batch" },
            { "GET", "/api/v1/invitations" },
            { "DELETE", "/api/v1/invitations/{invitationId}" },
            { "GET", "/api/v1/groups" },
            { "POST", "/api/v1/groups" },
            { "GET", "/api/v1/groups/{groupId}" },
            { "PATCH", "/api/v1/groups/{groupId}" },
            { "DELETE", "/api/v1/groups/{groupId}" },
            { "GET", "/api/v1/groups/{groupId}/members" },
            { "POST", "/api/v1/groups/{groupId}/members" },
            { "POST", "/api/v1/groups/{groupId}/members/preview" },
            { "PUT", "/api/v1/groups/{groupId}/members/{userId}" },
            { "DELETE", "/api/v1/groups/{groupId}/members/{userId}" },
            { "GET", "/api/v1/groups/{groupId}/offers" },
            { "DELETE", "/api/v1/groups/{groupId}/offers/{offerId}" },
            { "GET", "/api/v1/auth/options" },
            { "POST", "/api/v1/auth/link" },
            { "POST", "/api/v1/auth/join" },
            { "POST", "/api/v1/auth/password-reset" },
            { "POST", "/api/v1/auth/password-reset/confirm" },
            { "POST", "/api/v1/auth/email/confirm" },
            { "POST", "/api/v1/auth/sso" },
            { "POST", "/api/v1/auth/sso/connect" },
            { "PUT", "/api/v1/auth/password" },
            { "PUT", "/api/v1/auth/email" },
            { "POST", "/api/v1/auth/close" },
            { "POST", "/api/v1/auth/logout" },
            { "GET", "/api/v1/auth/logins" },
            { "DELETE", "/api/v1/auth/logins" },
            { "DELETE", "/api/v1/auth/logins/{loginId}" },
            { "POST", "/api/v1/api-keys" },
            { "GET", "/api/v1/api-keys" },
            { "DELETE", "/api/v1/api-keys/{keyId}" },
            { "POST", "/api/v1/api-keys/default/rotate" },
            { "GET", "/api/v1/users" },
            { "GET", "/api/v1/users/{userId}" },
            { "PATCH", "/api/v1/users/{userId}" },
            { "POST", "/api/v1/videos/upload" },
            { "GET", "/api/v1/videos" },
            { "GET", "/api/v1/videos/{videoId}" },
            { "PATCH", "/api/v1/videos/{videoId}" },
            { "GET", "/api/v1/captions/needed" },
            { "GET", "/api/v1/videos/{videoId}/audio-descriptions" },
            { "DELETE", "/api/v1/videos/{videoId}/audio-descriptions/{language}" },
            { "GET", "/api/v1/videos/{videoId}/audio-descriptions/{language}" },
            { "PUT", "/api/v1/videos/{videoId}/audio-descriptions/{language}" },
            { "GET", "/api/v1/videos/{videoId}/captions" },
            { "DELETE", "/api/v1/videos/{videoId}/captions/{language}" },
            { "GET", "/api/v1/videos/{videoId}/captions/{language}" },
            { "PUT", "/api/v1/videos/{videoId}/captions/{language}" },
            { "POST", "/api/v1/videos/{videoId}/captions/{language}/transcribe" },
            { "GET", "/api/v1/public/videos" },
            { "GET", "/api/v1/public/videos/{videoId}" },
            { "GET", "/api/v1/videos/{videoId}/conformance" },
            { "GET", "/api/v1/videos/{videoId}/history" },
            { "DELETE", "/api/v1/videos/{videoId}" },
            { "PUT", "/api/v1/videos/{videoId}/edge" },
            { "GET", "/api/v1/videos/{videoId}/poster" },
            { "PUT", "/api/v1/videos/{videoId}/poster" },
            { "POST", "/api/v1/videos/{videoId}/poster" },
            { "DELETE", "/api/v1/videos/{videoId}/poster" },
            { "GET", "/api/v1/videos/{videoId}/slides" },
            { "POST", "/api/v1/videos/{videoId}/slides" },
            { "DELETE", "/api/v1/videos/{videoId}/slides" },
            { "POST", "/api/v1/videos/{videoId}/slides/approve" },
            { "POST", "/api/v1/videos/{videoId}/slides/chapters" },
            { "DELETE", "/api/v1/videos/{videoId}/slides/{slideId}" },
            { "GET", "/api/v1/videos/{videoId}/slides/{slideId}/picture" },
            { "GET", "/api/v1/videos/{videoId}/optimization" },
            { "POST", "/api/v1/videos/{videoId}/optimization" },
            { "PUT", "/api/v1/videos/{videoId}/audio-correction" },
            { "DELETE", "/api/v1/videos/{videoId}/audio-correction" },
            { "PUT", "/api/v1/videos/{videoId}/trim" },
            { "DELETE", "/api/v1/videos/{videoId}/trim" },
            { "GET", "/api/v1/videos/{videoId}/trim/cues" },
            { "POST", "/api/v1/videos/{videoId}/captions/clear" },
            { "PUT", "/api/v1/videos/{videoId}/chapters/description-shift" },
            { "GET", "/api/v1/site" },
            { "PATCH", "/api/v1/site" },
            { "GET", "/api/v1/site/logo" },
            { "PUT", "/api/v1/site/logo" },
            { "DELETE", "/api/v1/site/logo" },
            { "GET", "/api/v1/system/repairs" },
            { "POST", "/api/v1/system/test-mail" },
            { "POST", "/api/v1/videos/{videoId}/captions/{language}/approve" },
            { "GET", "/api/v1/videos/{videoId}/versions" },
            { "DELETE", "/api/v1/videos/{videoId}/versions/{version}" },
            { "POST", "/api/v1/videos/{videoId}/versions/{version}/restore" },
            { "DELETE", "/api/v1/videos/{videoId}/edge" },
            { "POST", "/api/v1/videos/{videoId}/transcode" },
            { "POST", "/api/v1/auth/share-link" },
            { "GET", "/api/v1/playlists" },
            { "POST", "/api/v1/playlists" },
            { "DELETE", "/api/v1/playlists/{playlistId}" },
            { "GET", "/api/v1/playlists/{playlistId}" },
            { "PATCH", "/api/v1/playlists/{playlistId}" },
            { "POST", "/api/v1/playlists/{playlistId}/videos" },
            { "DELETE", "/api/v1/playlists/{playlistId}/videos/{videoId}" },
            { "GET", "/api/v1/profile" },
            { "PUT", "/api/v1/profile" },
            { "GET", "/api/v1/profile/language" },
            { "PUT", "/api/v1/profile/language" },
            { "GET", "/api/v1/public/authors/{userId}" },
            { "GET", "/api/v1/public/playlists/{playlistId}" },
            { "GET", "/api/v1/public/shared" },
            { "GET", "/api/v1/share-links" },
            { "POST", "/api/v1/share-links" },
            { "DELETE", "/api/v1/share-links/{shareLinkId}" },
            { "GET", "/api/v1/videos/{videoId}/access" },
            { "POST", "/api/v1/videos/{videoId}/access" },
            { "PUT", "/api/v1/videos/{videoId}/access/{userOrGroupId}" },
            { "DELETE", "/api/v1/videos/{videoId}/access/{userOrGroupId}" },
            { "GET", "/api/v1/playlists/{playlistId}/access" },
            { "POST", "/api/v1/playlists/{playlistId}/access" },
            { "PUT", "/api/v1/playlists/{playlistId}/access/{userOrGroupId}" },
            { "DELETE", "/api/v1/playlists/{playlistId}/access/{userOrGroupId}" },
            { "GET", "/api/v1/channels/{channelId}/access" },
            { "POST", "/api/v1/channels/{channelId}/access" },
            { "PUT", "/api/v1/channels/{channelId}/access/{userOrGroupId}" },
            { "DELETE", "/api/v1/channels/{channelId}/access/{userOrGroupId}" },
            { "DELETE", "/api/v1/videos/{videoId}/chapters" },
            { "GET", "/api/v1/videos/{videoId}/chapters" },
            { "PUT", "/api/v1/videos/{videoId}/chapters" },
            { "GET", "/api/v1/jobs" },
            { "GET", "/api/v1/jobs/{jobId}" },
            { "DELETE", "/api/v1/jobs/{jobId}" },
            { "POST", "/api/v1/jobs/{jobId}/cancel" },
            { "POST", "/api/v1/jobs/{jobId}/pause" },
            { "POST", "/api/v1/jobs/{jobId}/resume" },
            { "GET", "/api/v1/jobs/{jobId}/output" },
            { "HEAD", "/api/v1/jobs/{jobId}/output" },
            { "GET", "/api/v1/jobs/{jobId}/output/{name}" },
            { "HEAD", "/api/v1/jobs/{jobId}/output/{name}" },
            { "GET", "/api/v1/dlq" },
            { "GET", "/api/v1/dlq/{entryId}" },
            { "POST", "/api/v1/dlq/{entryId}/retry" },
            { "DELETE", "/api/v1/dlq/{entryId}" },
            { "POST", "/api/v1/uploads/initiate" },
            { "GET", "/api/v1/uploads" },
            { "GET", "/api/v1/uploads/{uploadId}" },
            { "PUT", "/api/v1/uploads/{uploadId}/parts/{partNumber}" },
            { "POST", "/api/v1/uploads/{uploadId}/complete" },
            { "DELETE", "/api/v1/uploads/{uploadId}" },
            { "POST", "/api/v1/upload-tokens" },
            { "GET", "/api/v1/upload-tokens" },
            { "DELETE", "/api/v1/upload-tokens/{tokenId}" },
            { "POST", "/api/v1/imports" },
            { "GET", "/api/v1/imports" },
            { "GET", "/api/v1/imports/{importId}" },
            { "DELETE", "/api/v1/imports/{importId}" },
            { "GET", "/api/v1/videos/{videoId}/source" },
            { "HEAD", "/api/v1/videos/{videoId}/source" },
            { "GET", "/api/v1/videos/{videoId}/download" },
            { "HEAD", "/api/v1/videos/{videoId}/download" },
            { "GET", "/api/v1/videos/{videoId}/analytics" },
            { "GET", "/api/v1/playlists/{playlistId}/analytics" },
            { "GET", "/api/v1/courses" },
            { "GET", "/api/v1/progress" },
            { "PUT", "/api/v1/progress" },
            { "DELETE", "/api/v1/progress" },
            { "POST", "/api/v1/progress/{videoId}" },
            { "DELETE", "/api/v1/progress/{videoId}" },
            { "GET", "/api/v1/playlists/{playlistId}/completion" },
            { "PUT", "/api/v1/playlists/{playlistId}/completion" },
            { "DELETE", "/api/v1/playlists/{playlistId}/completion" },
            { "POST", "/api/v1/playlists/{playlistId}/completion/{videoId}" },
            { "GET", "/api/v1/trash" },
            { "POST", "/api/v1/trash/{trashedId}/restore" },
            { "DELETE", "/api/v1/trash/{trashedId}" },
            { "GET", "/api/v1/deletion-preview" },
            { "POST", "/api/v1/videos/{videoId}/archive" },
            { "DELETE", "/api/v1/videos/{videoId}/archive" },
            { "PUT", "/api/v1/videos/{videoId}/keep" },
            { "DELETE", "/api/v1/videos/{videoId}/keep" },
            { "POST", "/api/v1/videos/{videoId}/publish" },
            { "GET", "/api/v1/videos/duplicates" },
            { "GET", "/api/v1/retention/warnings" },
            { "GET", "/api/v1/interrupted-recordings" },
            { "DELETE", "/api/v1/interrupted-recordings" },
            { "GET", "/api/v1/profile/data" },
            { "GET", "/api/v1/retention" },
            { "PATCH", "/api/v1/retention" },
            { "GET", "/api/v1/retention/preview" },
            { "GET", "/api/v1/holds" },
            { "GET", "/api/v1/holds/{videoId}" },
            { "PUT", "/api/v1/holds/{videoId}" },
            { "DELETE", "/api/v1/holds/{videoId}" },
            { "GET", "/api/v1/holds/{videoId}/files/{fileNumber}" },
            { "POST", "/api/v1/users/batch" },
            { "POST", "/api/v1/users/batch/preview" },
            { "POST", "/api/v1/groups/batch" },
            { "GET", "/api/v1/users/{userId}/data" },
            { "POST", "/api/v1/users/{userId}/erase" },
            { "HEAD", "/api/v1/holds/{videoId}/files/{fileNumber}" },
            { "GET", "/api/v1/site/setup" },
            { "PATCH", "/api/v1/site/setup" },
            { "POST", "/api/v1/webhooks" },
            { "GET", "/api/v1/webhooks" },
            { "GET", "/api/v1/webhooks/{webhookId}" },
            { "PATCH", "/api/v1/webhooks/{webhookId}" },
            { "PUT", "/api/v1/webhooks/{webhookId}" },
            { "DELETE", "/api/v1/webhooks/{webhookId}" },
            { "POST", "/api/v1/webhooks/{webhookId}/test" },
            { "GET", "/api/v1/webhooks/{webhookId}/deliveries" },
            { "GET", "/api/v1/webhooks/{webhookId}/deliveries/{deliveryId}" },
            { "POST", "/api/v1/webhooks/{webhookId}/deliveries/{deliveryId}/replay" },
            { "OPTIONS", "/files" },
            { "POST", "/files" },
            { "HEAD", "/files/{fileId}" },
            { "PATCH", "/files/{fileId}" },
            { "DELETE", "/files/{fileId}" },
            { "DELETE", "/api/v1/auth/lti/connections" },
            { "GET", "/api/v1/auth/lti/connections" },
            { "POST", "/api/v1/auth/lti/connections" },
            { "GET", "/api/v1/auth/lti/keys" },
            { "POST", "/api/v1/auth/lti/launch" },
            { "GET", "/api/v1/auth/lti/login" },
            { "POST", "/api/v1/auth/lti/register" },
            { "GET", "/api/v1/lti/courses" },
            { "POST", "/api/v1/lti/courses/{courseId}/grants" },
            { "GET", "/api/v1/lti/platforms" },
            { "POST", "/api/v1/lti/platforms" },
            { "DELETE", "/api/v1/lti/platforms/{platformId}" },
            { "PATCH", "/api/v1/lti/platforms/{platformId}" },
            { "POST", "/api/v1/lti/platforms/{platformId}/check" },
            { "POST", "/api/v1/lti/registration-link" },
            { "GET", "/api/v1/lti/session" },
            { "POST", "/api/v1/lti/session/account" },
            { "GET", "/api/v1/lti/session/choices" },
            { "POST", "/api/v1/lti/session/code" },
            { "GET", "/api/v1/lti/session/courses" },
            { "POST", "/api/v1/lti/session/courses/{courseId}/grants" },
            { "POST", "/api/v1/lti/session/links" },
            { "POST", "/api/v1/lti/session/progress" },
            { "POST", "/api/v1/lti/session/recordings" },
            { "DELETE", "/api/v1/lti/session/recordings/{fileId}" },
            { "HEAD", "/api/v1/lti/session/recordings/{fileId}" },
            { "PATCH", "/api/v1/lti/session/recordings/{fileId}" },
            { "POST", "/api/v1/lti/session/upload-token" },
            { "GET", "/api/v1/lti/session/uses" },
            { "DELETE", "/api/v1/lti/session/uses/{useId}/grant" },
            { "PUT", "/api/v1/lti/session/uses/{useId}/grant" },
            { "GET", "/api/v1/lti/uses" },
            { "DELETE", "/api/v1/lti/uses/{useId}/grant" },
            { "PUT", "/api/v1/lti/uses/{useId}/grant" },
            { "GET", "/api/v1/metrics" },
            { "GET", "/api/v1/workers/health" },
            { "GET", "/api/v1/system/health" },
            { "GET", "/api/v1/queue/stats" },
            { "GET", "/api/v1/openapi.json" },
            { "GET", "/openapi.json" },
            { "POST", "/upload" },
            { "POST", "/upload/{videoId}" },
            { "GET", "/upload/status/{sessionId}" },
            { "GET", "/upload/health" },
            { "GET", "/video/{videoId}/status" },
            { "HEAD", "/video/{videoId}/status" },
            { "GET", "/video/{videoId}/status/stream" },
            { "POST", "/api/v1/signing-keys" },
            { "GET", "/api/v1/signing-keys" },
            { "DELETE", "/api/v1/signing-keys/{signingKeyId}" },
            { "POST", "/api/v1/videos/batch" },
            { "POST", "/api/v1/videos/{videoId}/playback-tokens" },
            { "POST", "/api/v1/videos/{videoId}/restore" },
            { "POST", "/api/v1/videos/{videoId}/reports" },
            { "GET", "/api/v1/reports" },
            { "DELETE", "/api/v1/reports/{reportId}" },
            { "POST", "/api/v1/videos/{videoId}/takedown" },
            { "GET", "/api/v1/videos/{videoId}/takedown" },
            { "POST", "/api/v1/streams/{streamId}/takedown" },
            { "POST", "/api/v1/users/{userId}/transfer" },
            { "POST", "/api/v1/streams/{streamId}/playback-tokens" },
            { "GET", "/api/v1/public/broadcasts" },
            { "GET", "/api/v1/public/channels/{channelId}" },
            { "GET", "/api/v1/public/channels/{channelId}/poster" },
            { "PUT", "/api/v1/channels/{channelId}/poster" },
            { "DELETE", "/api/v1/channels/{channelId}/poster" },
            { "GET", "/api/v1/usage" },
            { "PUT", "/api/v1/usage/default-quota" },
            { "PUT", "/api/v1/users/{userId}/storage-quota" },
            { "GET", "/api/v1/audit" },
            { "GET", "/health" },
            { "HEAD", "/health" },
        };

    private ApiHost _host = null!;

    public async ValueTask InitializeAsync() => _host = await shared.HostAsync();

    public ValueTask DisposeAsync() => default;

    [Theory]
    [Trait("Category", "Thorough")]
    [MemberData(nameof(Routes))]
    public async Task Whatever_is_sent_is_answered_without_a_5xx_and_without_a_trace(string method, string template)
    {
        var (id, token) = await _host.RegisterAsync(Ct);
        await shared.Store.ExecuteAsync("update users set role = 'admin' where id = $1", id);
        var known = await KnownAsync(token, method, template);
        using SocketsHttpHandler handler = new()
        {
            RequestHeaderEncodingSelector = (_, _) => Encoding.Latin1,
            Expect100ContinueTimeout = TimeSpan.FromMilliseconds(50),
            AllowAutoRedirect = false,
        };
        using HttpClient http = new(handler) { BaseAddress = _host.Http.BaseAddress, Timeout = TimeSpan.FromSeconds(60) };
        Action<BadRequest> holds = request => Check(http, token, request);
        FsCheck.Check.One(
            SeededCheck.Of(_requestsPerRoute, $"{method} {template}"),
            Prop.ForAll(BadRequest.Of(method, template, known), holds)
        );
    }

    [Fact]
    public async Task A_change_of_a_video_without_a_body_is_refused()
    {
        using var client = _host.Client((await _host.RegisterAsync(Ct)).Token);
        using var answer = await client.PatchAsync($"/api/v1/videos/{await VideoAsync(client)}", null, Ct);
        Assert.Equal(400, (int)answer.StatusCode);
    }

    [Fact]
    public void Every_route_of_the_service_has_its_row()
    {
        // The pages under /docs come from a package and read no input.
        var served = RouteTable
            .Served(_host.Get<EndpointDataSource>().Endpoints)
            .Where(route => route.Method != RouteTable.AnyMethod)
            .Select(route => $"{route.Method} {route.Path}")
            .Where(route => !route.Contains(" /docs", StringComparison.Ordinal))
            .Where(route => route != "GET /api/v1/events") // reads no input, and ends only with its client
            .ToList();
        var rows = Routes.Select(row => $"{row.Data.Item1} {row.Data.Item2}").ToList();
        Assert.Empty(served.Except(rows, StringComparer.Ordinal));
        // tus has one endpoint for all methods, so its rows are not among the served routes.
        Assert.All(rows.Except(served, StringComparer.Ordinal), row => Assert.Contains(" /files", row, StringComparison.Ordinal));
    }

    [Fact]
    public void Every_route_has_its_row_in_the_table_of_who_may() =>
        RouteTable.Check("Upload.Api", _host.Get<EndpointDataSource>().Endpoints);

    private static void Check(HttpClient http, string token, BadRequest bad)
    {
        using HttpRequestMessage request = new(new(bad.Method), bad.Path);
        if (bad.Body is { } body)
        {
            request.Content = new ByteArrayContent(Encoding.Latin1.GetBytes(body));
            request.Content.Headers.TryAddWithoutValidation("Content-Type", bad.ContentType);
        }

        foreach (var (name, value) in bad.Headers)
        {
            if (!request.Headers.TryAddWithoutValidation(name, value))
            {
                request.Content?.Headers.TryAddWithoutValidation(name, value);
            }
        }

        if (!request.Headers.Contains("Authorization") && !request.Headers.Contains("X-API-Key"))
        {
            request.Headers.Authorization = new("Bearer", token);
        }

        using var answer = http.Send(request, HttpCompletionOption.ResponseHeadersRead, Ct);
        Assert.True(
            (int)answer.StatusCode < 500 || bad.Path.StartsWith("/health", StringComparison.Ordinal),
            $"{(int)answer.StatusCode} to {bad}"
        );
        if ((int)answer.StatusCode < 400 || answer.Content.Headers.ContentLength == 0)
        {
            return;
        }

        using StreamReader reader = new(answer.Content.ReadAsStream(Ct));
        var text = reader.ReadToEnd();
        Assert.False(Trace().IsMatch(text), $"{text} to {bad}");
        if (text.Length > 0 && answer.StatusCode != HttpStatusCode.ServiceUnavailable)
        {
            Assert.Equal("application/problem+json", answer.Content.Headers.ContentType?.MediaType);
            using var problem = JsonDocument.Parse(text);
            Assert.StartsWith("urn:videoplatform:problem:", problem.RootElement.GetProperty("type").GetString(), StringComparison.Ordinal);
            Assert.Equal((int)answer.StatusCode, problem.RootElement.GetProperty("status").GetInt32());
        }
    }

    /// <returns>
    /// Ids of existing resources, by their names in the template. Requests can change or delete them. For a list there is one of each kind.
    /// </returns>
    private async Task<Dictionary<string, string>> KnownAsync(string token, string method, string template)
    {
        using var client = _host.Client(token);
        Dictionary<string, string> known = new(StringComparer.Ordinal);
        var isList = method == "GET" && !template.Contains('{', StringComparison.Ordinal);
        foreach (
            var (name, make) in ((string, Func<Task<string>>)[])
                [
                    ("videoId", () => VideoAsync(client)),
                    ("jobId", async () => await MakeAsync(client, $"/api/v1/videos/{await VideoAsync(client)}/transcode", "{}")),
                    ("playlistId", () => MakeAsync(client, "/api/v1/playlists", """{"title":"a list"}""")),
                    ("keyId", () => MakeAsync(client, "/api/v1/api-keys", """{"name":"a key"}""")),
                    ("groupId", () => MakeAsync(client, "/api/v1/groups", $$"""{"name":"{{Guid.NewGuid()}}"}""")),
                    ("userId", async () => $"{(await _host.RegisterAsync(Ct)).Id}"),
                    ("uploadId", () => MakeAsync(client, "/api/v1/uploads/initiate", """{"filename":"a.mp4","total_size":10}""")),
                    ("partNumber", () => Task.FromResult("1")),
                    ("userOrGroupId", async () => $"{(await _host.RegisterAsync(Ct)).Id}"),
                    ("language", () => Task.FromResult("en")),
                    ("tokenId", () => MakeAsync(client, "/api/v1/upload-tokens", "{}")),
                    ("fileId", () => FileAsync(client)),
                    ("webhookId", () =>
                        MakeAsync(client, "/api/v1/webhooks", """{"url":"https://a.example","events":{"job_started":true}}""")
                    ),
                    ("deliveryId", () => MakeAsync(client, $"/api/v1/webhooks/{known["webhookId"]}/test", "{}")),
                ]
        )
        {
            if (isList || template.Contains($"{{{name}}}", StringComparison.Ordinal))
            {
                known.Add(name, await make());
            }
        }

        return known;
    }

    private static async Task<string> VideoAsync(HttpClient client)
    {
        using MultipartFormDataContent form = new() { { new ByteArrayContent("\0no video"u8.ToArray()), "video", "a.mp4" } };
        using var video = await client.PostAsync("/api/v1/videos/upload", form, Ct);
        return (await video.JsonAsync()).GetProperty("id").GetString()!;
    }

    private static async Task<string> MakeAsync(HttpClient client, string path, string json)
    {
        using StringContent body = new(json, MediaTypeHeaderValue.Parse("application/json"));
        using var answer = await client.PostAsync(path, body, Ct);
        return (await answer.JsonAsync()).GetProperty("id").GetString()!;
    }

    private static async Task<string> FileAsync(HttpClient client)
    {
        using HttpRequestMessage creation = new(HttpMethod.Post, "/files")
        {
            Headers = { { "Tus-Resumable", "1.0.0" }, { "Upload-Length", "10" } },
        };
        using var answer = await client.SendAsync(creation, Ct);
        return answer.Headers.Location!.OriginalString.Split('/')[^1];
    }

    /// <summary>Matches internals: .NET and driver types, stack frames and SQL states.</summary>
    [GeneratedRegex(
        @"Exception|System\.|Microsoft\.|Npgsql|Amazon\.|RabbitMQ|\.cs:line|\n\s+at \w|SQLSTATE|\b[0-9]{2}[0-9A-Z]{3}: ",
        RegexOptions.None,
        1000
    )]
    private static partial Regex Trace();
}
