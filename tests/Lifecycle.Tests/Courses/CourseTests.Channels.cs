using System.Net;
using Lifecycle.Store.Live;
using Testing.Media;

namespace Lifecycle.Tests.Courses;

public sealed partial class CourseTests
{
    [Fact]
    public async Task A_channel_s_link_opens_its_published_recordings_and_ends_with_the_channel()
    {
        var channel = await ChannelAsync();
        var shown = await RecordingAsync(channel, isRehearsal: false, isPrivate: false);
        Guid[] hidden = [await RecordingAsync(channel, true, false), await RecordingAsync(channel, false, true), await ReadyAsync()];
        await SendAsync(_member, "POST share-links", 404, new { channel_id = channel });
        await SendAsync(_owner, "POST share-links", 400, new { channel_id = channel, video_id = shown });
        var (link, other) = (await ShareAsync(new { channel_id = channel }), await ShareAsync(new { channel_id = channel }));
        await SendAsync(_owner, $"DELETE share-links/{other.Id}", 204);
        await OpenAsync(other.Secret, 404);
        Assert.Equal([link.Id], Ids(await SendAsync(_owner, $"GET share-links?channel_id={channel}"), "share_links"));

        var opened = (await OpenAsync(link.Secret)).GetProperty("channel");
        Assert.Equal([shown], Ids(opened, "recordings"));
        await SendAsync(_stranger, $"GET public/videos/{shown}?token={At(opened, "token")}");
        await Assert.AllAsync(hidden, video => SendAsync(_stranger, $"GET public/videos/{video}?token={At(opened, "token")}", 404));
        var season = await ShareAsync(new { playlist_id = await PlaylistAsync(null, shown, hidden[1]) });
        Assert.Equal([shown], Ids((await OpenAsync(season.Secret)).GetProperty("playlist")));
        await SendAsync(_owner, $"PATCH videos/{hidden[1]}", 200, new { visibility = "unlisted" });
        Assert.Equal([hidden[1], shown], Ids((await OpenAsync(link.Secret)).GetProperty("channel"), "recordings"));

        await _host.Get<ChannelStore>().DeleteAsync(channel, Ct);
        await OpenAsync(link.Secret, 404);
        Assert.Equal(0, await _store.ScalarAsync<long>("select count(*) from signing_keys where id = $1", link.Id));
    }

    [Fact]
    public async Task An_unpublished_recording_is_marked_for_its_owner_who_publishes_it_to_the_members()
    {
        var recording = await RecordingAsync(await ChannelAsync(), isRehearsal: false, isPrivate: true);
        var course = await PlaylistAsync(null, recording);
        await _store.GrantAsync("playlist", course, _member.Id, "viewer");
        Assert.Equal("True", At(await SendAsync(_owner, $"GET playlists/{course}"), "videos.0.is_unpublished"));
        await SendAsync(_member, $"GET public/videos/{recording}", 404);

        await SendAsync(_owner, $"POST videos/{recording}/publish", 204);

        await SendAsync(_member, $"GET public/videos/{recording}");
        await SendAsync(_stranger, $"GET public/videos/{recording}", 404);
        Assert.False((await SendAsync(_owner, $"GET videos/{recording}")).TryGetProperty("is_unpublished", out _));
    }

    [Fact]
    public async Task A_private_channel_s_poster_is_set_by_its_owner_and_shown_for_its_token()
    {
        var channel = await ChannelAsync();
        var png = await File.ReadAllBytesAsync(await Sources.ClipAsync("poster", "png", Sources.Picture("1", 1), "", "-update 1"), Ct);
        var token = At(await OpenAsync((await ShareAsync(new { channel_id = channel })).Secret), "channel.token");
        Assert.Equal(
            (404, 415, 204),
            (await PutAsync(_member.Http, png), await PutAsync(_owner.Http, [1, 2]), await PutAsync(_owner.Http, png))
        );

        await SendAsync(_stranger, $"GET public/channels/{channel}/poster", 404);
        using var shown = await _stranger.Http.GetAsync($"/api/v1/public/channels/{channel}/poster?token={token}", Ct);
        Assert.Equal((HttpStatusCode.OK, "image/jpeg"), (shown.StatusCode, shown.Content.Headers.ContentType?.MediaType));
        await SendAsync(_member, $"DELETE channels/{channel}/poster", 404);
        await SendAsync(_owner, $"DELETE channels/{channel}/poster", 204);
        await SendAsync(_owner, $"GET public/channels/{channel}/poster", 404);

        async Task<int> PutAsync(HttpClient http, byte[] image)
        {
            using ByteArrayContent content = new(image);
            using var response = await http.PutAsync($"/api/v1/channels/{channel}/poster", content, Ct);
            return (int)response.StatusCode;
        }
    }

    [Fact]
    public async Task A_recording_s_losses_are_warnings_until_its_file_is_replaced()
    {
        var video = await ReadyAsync();
        await _store.ExecuteAsync("update videos set recording_losses = '{4 s are missing.}' where id = $1", video);
        Assert.Equal("recording_incomplete", At(await SendAsync(_owner, $"GET videos/{video}"), "warnings.0.code"));
        await _store.ExecuteAsync("update videos set source_key = 'replacement' where id = $1", video);
        Assert.Equal("[]", At(await SendAsync(_owner, $"GET videos/{video}"), "warnings"));
    }

    private async Task<string> ChannelAsync() =>
        (await _host.Get<ChannelStore>().CreateAsync(_owner.Id, new("Sunday", Contracts.Access.Visibility.Private), Ct))!.Id;

    private async Task<Guid> RecordingAsync(string channel, bool isRehearsal, bool isPrivate)
    {
        var video = await ReadyAsync();
        await _store.ExecuteAsync(
            """
            insert into streams (id, title, start_time, ingest_endpoints, request_sha256, status, workflow_state, ended_at, video_id,
                owner_id, channel_id, is_rehearsal, has_private_recording)
            values ('live-' || $1, 'Sunday', now(), '[]', '', 'COMPLETE', 'WorkflowSucceeded', now(), $1, $2, $3, $4, $5)
            """,
            video,
            _owner.Id,
            channel,
            isRehearsal,
            isPrivate
        );
        return video;
    }
}
