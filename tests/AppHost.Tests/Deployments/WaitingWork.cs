using System.Collections.Concurrent;
using System.Net.Http.Json;
using System.Text.Json;
using AppHost.Tests.Releases;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using VideoPlatform.Data;

namespace AppHost.Tests.Deployments;

/// <summary>Three kinds of mail, a grade, a webhook and an import, whose other ends refuse them until the upgrade is over.</summary>
internal sealed class WaitingWork : IAsyncDisposable
{
    private const string Admin = "admin@school.example";
    private const string Invited = "invited@school.example";
    private const string Offered = "offered@school.example";

    /// <summary>The rows that wait after a failed attempt.</summary>
    private const string Tried = """
        select concat_ws(' ',
            (select 'link' from account_links where mail_attempts > 0 and mail_due is not null and email like 'invited%'),
            (select 'offer' from offers where mail_attempts > 0 and mail = 'pending'),
            (select 'course' from lti_uses where mail_attempts > 0 and mail_due is not null and not is_decided),
            (select 'grade' from lti_scores where attempts > 0 and due is not null and percent = 100),
            (select 'webhook' from webhook_deliveries where attempts > 0 and event = 'video.updated' and state = 'pending' limit 1),
            (select 'import' from imports where reason is not null and state = 'queued'))
        """;

    /// <summary>Stands for the minutes and hours of the retry schedules. A running import keeps its lease.</summary>
    private const string Hasten = """
        with links as (update account_links set mail_due = now() where mail_due > now()),
        offered as (update offers set mail_due = now() where mail_due > now()),
        courses as (update lti_uses set mail_due = now() where mail_due > now()),
        grades as (update lti_scores set due = now() where due > now()),
        imported as (update imports set due = now() where state = 'queued')
        update webhook_deliveries set due = now() where state = 'pending'
        """;

    private readonly MailServer _mail = new() { Defers = true };
    private readonly StoredCourse _course = new();
    private readonly WebApplication _site = LocalServer.Create();
    private readonly ConcurrentQueue<string> _webhooks = [];
    private volatile bool _isOpen;
    private HttpClient? _admin;
    private string _import = "";

    public IEnumerable<(string Name, string Value)> Settings =>
        [
            .. _mail.Settings.Select(each => (each.Name.Replace(":", "__", StringComparison.Ordinal), each.Value)),
            .. StoredSchool.AdminSettings,
            ("Imports__RetrySeconds", "3600"),
            .. Enumerable.Range(1, 3).Select(retry => ($"webhooks__retryDelaysSeconds__{retry}", "3600")),
        ];

    public HttpClient AdminClient => _admin!;

    public Guid Group { get; private set; }

    public async Task BeginAsync(OlderPlatform platform)
    {
        var clip = await Smoke.ClipAsync();
        _site.MapGet("/a.mp4", () => _isOpen ? Results.Bytes(clip, "video/mp4") : Results.StatusCode(503));
        _site.MapPost("/hook", (HttpRequest request) =>
        {
            var isOpen = _isOpen;
            _webhooks.Enqueue(isOpen ? $"{request.Headers["X-Webhook-Event"]}" : "refused");
            return Results.StatusCode(isOpen ? 204 : 503);
        });
        await _site.StartAsync(Ct);
        Uri gateway = new(platform.Endpoints["gateway"]);
        _admin = await UnusualAccounts.SignInAsync(gateway, Admin);
        var key = await _admin.PostForJsonAsync("/api/v1/api-keys", new { name = "uploads" });
        using PlatformAccount owner = new(gateway, $"{key.GetProperty("key")}");
        var video = await owner.UploadAsync(new ByteArrayContent(clip));
        await owner.PlayAsync(video, Smoke.Within);
        await _course.WriteAsync(_admin, _admin, video);

        await owner.PostAsync("/api/v1/webhooks", new { url = $"{_site.Urls.Single()}/hook", events = new { video_updated = true } });
        using var changed = await owner.Http.PatchAsJsonAsync($"/api/v1/videos/{video}", new { visibility = "private" }, Ct);
        changed.EnsureSuccessStatusCode();
        _course.Lms.RefusesScores = true;
        await _course.FinishAsync(gateway, "learner");
        await _course.CopyAsync(gateway);
        await _admin.PostForJsonAsync("/api/v1/invitations", new { email = Invited });
        Group = (await _admin.PostForJsonAsync("/api/v1/groups", new { name = "7b" })).GetProperty("id").GetGuid();
        using var listed = await _admin.PostAsync($"/api/v1/groups/{Group}/members", new StringContent(Offered), Ct);
        listed.EnsureSuccessStatusCode();
        _import = $"{(await owner.PostAsync("/api/v1/imports", new { url = $"{_site.Urls.Single()}/a.mp4" })).GetProperty("id")}";
        await platform.Database.ExecuteAsync("update lti_uses set mail_due = now() where mail_due > now() and mail_attempts = 0", [], Ct);
        await WaitsAsync(platform);
    }

    /// <summary>Checks that all six still wait, lets the other ends accept, and waits until each has arrived.</summary>
    public async Task ArrivesAsync(OlderPlatform platform)
    {
        await WaitsAsync(platform);
        (_isOpen, _mail.Defers, _course.Lms.RefusesScores) = (true, false, false);
        await platform.Database.ExecuteAsync(Hasten, [], Ct);
        await Poll.UntilAsync(
            async () =>
                (
                    Link: _mail.Accepted.Any(mail => mail.Recipient == Invited),
                    Offer: _mail.Accepted.Any(mail => mail.Recipient == Offered),
                    Course: _mail.Accepted.Any(mail => mail.Link.EndsWith("/account/courses", StringComparison.Ordinal)),
                    Grade: _course.Lms.Scores.Contains(("a", "learner", 100, "Completed")),
                    Webhook: _webhooks.Contains("video.updated"),
                    Import: $"{(await AdminClient.GetFromJsonAsync<JsonElement>($"/api/v1/imports/{_import}", Ct)).GetProperty("status")}"
                ),
            arrived => arrived is (true, true, true, true, true, "completed"),
            Smoke.Within,
            "all that has waited"
        );
    }

    public async ValueTask DisposeAsync()
    {
        _admin?.Dispose();
        await _site.DisposeAsync();
        await _course.DisposeAsync();
        await _mail.DisposeAsync();
    }

    private static Task<string?> WaitsAsync(OlderPlatform platform) =>
        Poll.UntilAsync(
            () => platform.Database.ScalarAsync<string>(Tried, [], Ct),
            waiting => waiting == "link offer course grade webhook import",
            Smoke.Within,
            "a failed attempt of each"
        );
}
