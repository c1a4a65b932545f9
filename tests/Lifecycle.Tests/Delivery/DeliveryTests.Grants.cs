using System.Net;
using System.Text.Json;
using Lifecycle.Tests.Access;
using Lifecycle.Tests.Webhooks;

namespace Lifecycle.Tests.Delivery;

public sealed partial class DeliveryTests
{
    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Tokens_end_within_a_minute_of_a_removal_or_a_suspension_and_others_stay()
    {
        var assistant = _owner;
        var (contributed, withdrawn) = (await CaptionedAsync("private"), await CaptionedAsync("private"));
        _owner = await TestAccount.RegisterAsync(apis.Host, Ct);
        var (lecture, dropped, inside) = (
            await CaptionedAsync("private"),
            await CaptionedAsync("private"),
            await CaptionedAsync("internal")
        );
        var created = await _owner.Http.ExpectAsync(
            "POST playlists",
            new { title = "Cells", video_ids = new[] { lecture, dropped } },
            "201"
        );
        var course = Guid.Parse(created.Field("id"));
        await apis.Store.GrantAsync("playlist", course, assistant.Id, "editor");
        await assistant.Http.ExpectAsync($"POST playlists/{course}/videos", new { video_ids = new[] { contributed, withdrawn } }, "200");
        var (pupil, removed, suspended) = (await PupilAsync(), await PupilAsync(), await PupilAsync());
        var (link, revoked) = (await LinkAsync(), await LinkAsync());
        var staying = await AddressesAsync(
            await OpenAsync(pupil, lecture),
            await OpenAsync(pupil, contributed),
            await OpenAsync(removed, inside),
            link.Videos[0],
            link.Videos[2]
        );
        var ending = await AddressesAsync(
            await OpenAsync(removed, lecture),
            await OpenAsync(suspended, lecture),
            await OpenAsync(suspended, inside),
            await OpenAsync(pupil, dropped),
            link.Videos[1],
            link.Videos[3],
            revoked.Videos[2]
        );
        Assert.Empty(await OtherThanAsync(HttpStatusCode.OK, [.. staying, .. ending]));

        using var admin = await apis.Host.AsAdminAsync();
        await apis.Store.ExecuteAsync("delete from group_members where user_id = $1", removed.Id);
        await admin.ExpectAsync($"PATCH users/{suspended.Id}", new { disabled = true }, "200");
        await _owner.Http.ExpectAsync($"DELETE playlists/{course}/videos/{dropped}", null, "204");
        await assistant.Http.ExpectAsync($"DELETE playlists/{course}/videos/{withdrawn}", null, "204");
        await _owner.Http.ExpectAsync($"DELETE share-links/{revoked.Id}", null, "204");
        apis.StreamingTime.Skipped += TimeSpan.FromSeconds(45);
        await Poll.UntilAsync(
            () => OtherThanAsync(HttpStatusCode.NotFound, ending),
            left => left.Length == 0,
            TimeSpan.FromSeconds(15),
            "tokens end"
        );
        Assert.Empty(await OtherThanAsync(HttpStatusCode.OK, staying));

        static Task<JsonElement> OpenAsync(TestAccount account, Guid video) =>
            account.Http.ExpectAsync($"GET public/videos/{video}", null, "200");

        async Task<TestAccount> PupilAsync()
        {
            var account = await TestAccount.RegisterAsync(apis.Host, Ct);
            await apis.Store.GrantAsync("playlist", course, account.Id, "viewer");
            return account;
        }

        async Task<(string Id, JsonElement Videos)> LinkAsync()
        {
            var made = await _owner.Http.ExpectAsync("POST share-links", new { playlist_id = course }, "201");
            using var guest = apis.Host.Client();
            guest.DefaultRequestHeaders.Add("X-Share-Link", AccessSteps.TokenOf(made.Field("url")));
            return (
                made.Field("id"),
                (await guest.ExpectAsync("GET public/shared", null, "200")).GetProperty("playlist").GetProperty("videos")
            );
        }
    }

    private static async Task<string[]> AddressesAsync(params JsonElement[] videos)
    {
        var track = (await _lecture.Value).Catalogue.Video[0].Name;
        string[] routes = ["manifest", "manifest.mpd", $"manifest/{track}", $"segment/v1-{track}-00001.m4s", "poster", "storyboard.jpg"];
        return
        [
            .. from video in videos
            let captions = new Uri(video.GetProperty("captions")[0].Field("url"))
            from path in routes.Select(route => $"/stream/{video.Field("id")}/{route}").Append(captions.AbsolutePath)
            select path + captions.Query,
        ];
    }

    private async Task<Guid> CaptionedAsync(string visibility)
    {
        var video = await PublishAsync(visibility);
        using StringContent cues = new("00:00:00,100 --> 00:00:00,900\nA zebra\n");
        using var saved = await _owner.Http.PutAsync($"/api/v1/videos/{video}/captions/en", cues, Ct);
        saved.EnsureSuccessStatusCode();
        return video;
    }

    /// <returns>The first address with another status, or an empty text.</returns>
    private async Task<string> OtherThanAsync(HttpStatusCode status, string[] addresses)
    {
        using var player = LocalClient.Create(_streaming);
        foreach (var address in addresses)
        {
            using var response = await player.GetAsync(address, Ct);
            if (response.StatusCode != status)
            {
                return $"{response.StatusCode}: {address}";
            }
        }

        return "";
    }
}
