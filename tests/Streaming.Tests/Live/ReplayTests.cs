using System.Net;
using Streaming.Tests.Platform;

namespace Streaming.Tests.Live;

public sealed class ReplayTests(LiveStack stack) : IClassFixture<LiveStack>
{
    [Theory]
    [InlineData("update videos set privacy = 'private' where id = $1")]
    [InlineData("update videos set state = 'DELETED' where id = $1")]
    [InlineData("update videos set source_key = 'replacement' where id = $1")]
    [InlineData(
        """
            with served as (update videos set version = 2 where id = $1)
            insert into video_versions (video_id, version, catalogue, conformance, media, range_start) values ($1, 2, '{}', '{}', '{}', 4)
            """
    )]
    [InlineData(
        """
            with served as (update videos set version = 2 where id = $1)
            insert into video_versions (video_id, version, catalogue, conformance, media, range_cuts)
            values ($1, 2, '{}', '{}', '{}', '{4,5}')
            """
    )]
    public async Task The_replay_is_whole_from_the_end_until_its_recording_is_hidden_or_cut(string change)
    {
        var broadcast = await stack.BeginAsync();
        await broadcast.ConnectAsync(away: 0, "480p", "audio");
        for (var i = 0; i < 15; i++)
        {
            await broadcast.AddAsync([new Encoded("480p", [1]), new Encoded("audio", [2])]);
        }

        var (replay, first) = ($"{broadcast.Path}/manifest/replay-480p", $"{broadcast.Path}/segment/v1-480p-00001.m4s");
        Assert.Equal(HttpStatusCode.NotFound, await stack.Replica.StatusAsync(replay));

        await stack.Store.ExecuteAsync("update streams set status = 'COMPLETE' where id = $1", broadcast.Id);
        Assert.Contains("manifest/replay-480p", await TextAsync($"{broadcast.Path}/manifest"), StringComparison.Ordinal);
        await broadcast.EndAsync();
        Assert.Contains("manifest/replay-audio", await TextAsync($"{broadcast.Path}/manifest"), StringComparison.Ordinal);
        Assert.Equal(15, (await TextAsync(replay)).AsSpan().Count("#EXTINF"));
        Assert.Contains("#EXT-X-MEDIA-SEQUENCE:10", await TextAsync($"{broadcast.Path}/manifest/480p"), StringComparison.Ordinal);
        await broadcast.RecordAsync("READY");
        Assert.EndsWith("#EXT-X-ENDLIST\n", await TextAsync(replay), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.OK, await stack.Replica.StatusAsync(first));

        await stack.Store.ExecuteAsync(change, broadcast.VideoId);
        Assert.Equal(HttpStatusCode.NotFound, await stack.Replica.StatusAsync(replay));
        Assert.Equal(HttpStatusCode.NotFound, await stack.Replica.StatusAsync(first));
    }

    [Fact]
    public async Task A_broadcast_within_the_window_starts_at_its_beginning_while_its_worker_finishes()
    {
        var broadcast = await stack.BeginAsync();
        await broadcast.ConnectAsync(away: 0, "480p", "audio");
        await broadcast.AddAsync([new Encoded("480p", [1]), new Encoded("audio", [2])]);
        await stack.Store.ExecuteAsync("update streams set status = 'COMPLETE' where id = $1", broadcast.Id);

        var variant = (await TextAsync($"{broadcast.Path}/manifest")).Split('\n').First(line => line is [not '#', ..]);
        var open = await TextAsync($"{broadcast.Path}/{variant}");
        Assert.Contains("#EXT-X-START:TIME-OFFSET=0\n", open, StringComparison.Ordinal);

        await broadcast.EndAsync();
        Assert.Equal(open + "#EXT-X-ENDLIST\n", await TextAsync($"{broadcast.Path}/{variant}"));
    }

    private Task<string> TextAsync(string path) => stack.Replica.Client.GetStringAsync(path, Ct);
}
