using System.Net.Http.Json;
using EndToEnd.Tests.Live;
using Microsoft.Playwright;

namespace EndToEnd.Tests.Browser;

/// <summary>Makes what the pages show, and passes the path of each to a check, with a browser that may open it.</summary>
internal static class EveryPage
{
    public static async Task VisitAsync(Platform platform, Func<IPage, string, Task> check)
    {
        using var account = await Account.NewAsync(platform);
        var video = await account.Http.UploadAsync(await Library.ShortClipAsync());
        await platform.EndsAsync(video, "READY");
        await using var visitor = await Visitor.OpenAsync(platform, account);
        await using var stranger = await Visitor.OpenAsync(platform);
        await using var admin = await Visitor.OpenAsync(platform);
        await admin.SignInAsAdminAsync();
        using var beacon = await platform.Http.PostAsJsonAsync($"/stream/{video}/beacon", new { startupMs = 300, parts = (int[])[0] }, Ct);
        await CheckAsync(stranger.Page, "/", "/sign-in", "/sign-up", $"/watch/{video}", $"/embed/{video}", $"/watch/{Guid.NewGuid()}");
        await CheckAsync(stranger.Page, "/web/forgot", "/web/code", "/web/join", "/web/reset#used");
        await CheckAsync(admin.Page, "/users", "/users?tab=invitations", "/system");
        await CheckAsync(
            visitor.Page,
            "/library",
            "/library?view=table",
            "/library?status=deleted",
            "/library/captions",
            "/upload",
            "/record",
            $"/record?video={video}&ended=limit",
            "/imports",
            "/jobs",
            "/jobs?status=dead",
            "/live",
            "/account",
            "/developers",
            $"/videos/{video}",
            $"/videos/{video}?tab=jobs",
            $"/videos/{video}?tab=edit",
            $"/videos/{video}?tab=renditions",
            $"/videos/{video}?tab=analytics",
            $"/videos/{video}?tab=events",
            $"/videos/{video}?tab=share",
            $"/videos/{video}?tab=download",
            $"/videos/{video}?tab=json"
        );
        await account.Http.PostAsJsonAsync($"/api/v1/videos/{video}/reports", new { reason = "Spam." }, Ct);
        await CheckAsync(admin.Page, "/admin/reports", "/admin/videos", "/admin/usage", "/admin/audit");
        await CheckAsync(visitor.Page, "/usage", $"/watch/{video}/report", "/webhooks");
        var playlist = (await account.PostAsync("/api/v1/playlists", new { title = "7b", video_ids = new[] { video } })).GetProperty("id");
        await CheckAsync(visitor.Page, "/playlists", $"/playlists/{playlist}", $"/playlists/{playlist}/edit", "/courses");
        await CheckAsync(visitor.Page, $"/videos/{video}?tab=captions", $"/videos/{video}?tab=chapters", $"/videos/{video}?tab=slides");
        await CheckAsync(admin.Page, "/admin/setup", "/admin/site", "/groups", "/admin/lti");
        var group = (await platform.Admin.PostForJsonAsync("/api/v1/groups", new { name = $"{video:N}" })).GetProperty("id");
        await CheckAsync(admin.Page, $"/groups/{group}");
        var user = (await account.GetAsync("/api/v1/auth/me")).GetProperty("id");
        await CheckAsync(
            admin.Page,
            "/trash",
            "/unused",
            "/admin/retention",
            $"/users/{user}",
            $"/users/selected?user={user}&group={group}"
        );
        await CheckAsync(visitor.Page, $"/playlists/{playlist}/completion", $"/playlists/{playlist}/edit?q=none");
        await CheckAsync(visitor.Page, $"/playlists/{playlist}/edit?tab=details", $"/playlists/{playlist}/edit?tab=views");
        var hook = new { url = new Uri(platform.Http.BaseAddress!, "/health"), events = new { job_failed = true } };
        var webhook = (await account.PostAsync("/api/v1/webhooks", hook)).GetProperty("id");
        await CheckAsync(visitor.Page, $"/webhooks/{webhook}", "/account/courses", "/", "/?q=7b", $"/playlists/{playlist}?q=none");
        await CheckAsync(stranger.Page, "/web/accept", "/web/verify", "/error", $"/embed/{Guid.NewGuid()}", "/shared", "/embed/shared");
        await CheckAsync(stranger.Page, "/lti/login", "/lti/launch", "/lti/embed", "/lti/record", "/lti/register");
        using var profile = await account.Http.PutAsJsonAsync("/api/v1/profile", new { display_name = "7b" }, Ct);
        var author = (await account.GetAsync("/api/v1/auth/me")).GetProperty("id");
        await CheckAsync(visitor.Page, $"/authors/{author}", $"/embed/playlists/{playlist}");
        await CheckLinkAsync(new { video_id = video });
        await CheckLinkAsync(new { playlist_id = playlist });
        await CheckLinkAsync(new { video_id = video, password = Account.Password });

        // Only now, because a stream without a broadcaster is soon given up.
        var channel = (await account.PostAsync("/api/v1/channels", new { title = "2:1" })).GetProperty("id");
        await CheckAsync(visitor.Page, $"/channels/{channel}");
        await CheckAsync(visitor.Page, $"/live/{channel}", $"/embed/{channel}");
        await CheckLinkAsync(new { channel_id = channel });
        await CheckAsync(visitor.Page, $"/live/{(await TestStream.ProvisionedAsync(platform, account)).Id}");
        await CheckAsync(admin.Page, "/admin/streams");
        await visitor.Page.ReloadAsync(); // in English
        await visitor.PressAsync("Cancel the stream"); // it would hold a worker during the next test
        await visitor.ConfirmAsync();
        await Pool.IdleAsync(platform);

        async Task CheckLinkAsync(object link)
        {
            var secret = new Uri((await account.PostAsync("/api/v1/share-links", link)).GetProperty("url").GetString()!).Fragment;
            await CheckAsync(stranger.Page, $"/shared{secret}", $"/embed/shared{secret}");
        }

        async Task CheckAsync(IPage page, params string[] paths)
        {
            foreach (var path in paths)
            {
                await check(page, path);
            }
        }
    }
}
