using System.Net;
using Streaming.Tests.Platform;

namespace Streaming.Tests.Lifecycle;

/// <summary>Playback before a video is READY: what players get of a video that grows, becomes READY, fails or is deleted.</summary>
public sealed class EarlyTests(Stack stack) : IClassFixture<Stack>
{
    private static readonly TimeSpan _seenWithin = TimeSpan.FromSeconds(5);

    /// <summary>The gateway's <c>proxy_read_timeout</c> for /stream.</summary>
    private static readonly TimeSpan _gatewayWaits = TimeSpan.FromSeconds(10);

    [Fact]
    public async Task A_video_is_409_until_picture_and_sound_have_begun_and_without_asking_until_it_is_ready()
    {
        var (id, job, version) = await BeginAsync();
        await RefusesAsync(id, "PROCESSING");
        await stack.Library.PublishEarlyAsync(job, version.Catalogue, "360p", 0, 1);
        await RefusesAsync(id, "PROCESSING");
        await stack.Library.PublishEarlyAsync(job, version.Catalogue, "audio", 0, 2);
        foreach (
            var path in (string[])
                ["manifest", "manifest/360p", "manifest.m3u8", "poster", "poster?early=1", "conformance?early=1", "manifest?early=0"]
        )
        {
            Assert.Equal(HttpStatusCode.Conflict, await stack.Replica.StatusAsync($"/stream/{id}/{path}"));
        }

        Assert.Equal(["360p", "audio"], (await PlayAsync(id, version)).Keys.Order(StringComparer.Ordinal));
        Assert.Equal(
            await stack.Replica.Client.GetStringAsync($"/stream/{id}/manifest?early=1", Ct),
            await stack.Replica.Client.GetStringAsync($"/stream/{id}/manifest.m3u8?early=1", Ct)
        );
        using var playlist = await stack.Replica.GetAsync($"/stream/{id}/manifest/360p?early=1");
        Assert.Equal("1", playlist.Header("X-Accel-Expires"));
        using var next = await stack.Replica.RefusesAsync(
            HttpStatusCode.NotFound,
            "unknown-segment",
            $"/stream/{id}/segment/v1-360p-00001.m4s"
        );
    }

    /// <summary>Two replicas have different caches. Each playlist extends the one before, and the last has all entries.</summary>
    [Fact]
    public async Task Playlists_only_grow_across_replicas_until_they_are_those_of_the_READY_version()
    {
        var other = await stack.StartReplicaAsync();
        var (id, job, version) = await BeginAsync();
        await stack.Library.PublishEarlyAsync(job, version.Catalogue, "audio", 0, 4);
        var (last, turn) = ("", 0);
        foreach (var (track, first) in ((string, int)[])[("360p", 0), ("360p", 2), ("720p", 0), ("360p", 1), ("720p", 1), ("360p", 3)])
        {
            await stack.Library.PublishEarlyAsync(job, version.Catalogue, track, first, 1);
            await GrowsAsync();
        }

        Assert.Equal(4, last.Split("#EXTINF").Length - 1);
        await stack.Library.CommitAsync(id, version.Catalogue);
        foreach (var replica in (Replica[])[stack.Replica, other])
        {
            var ready = await replica.Client.GetStringAsync($"/stream/{id}/manifest/360p?early=1", Ct);
            Assert.EndsWith("#EXT-X-ENDLIST\n", ready, StringComparison.Ordinal);
            Assert.Equal(ready, await replica.Client.GetStringAsync($"/stream/{id}/manifest/360p", Ct));
            Assert.StartsWith(Entries(last), Entries(ready), StringComparison.Ordinal);
            await replica.ReadAllAsync(version);
        }

        async Task GrowsAsync()
        {
            var replica = turn++ % 2 == 0 ? stack.Replica : other;
            var text = await replica.Client.GetStringAsync($"/stream/{id}/manifest/360p?early=1", Ct);
            Assert.StartsWith(last, text, StringComparison.Ordinal);
            last = text;
        }

        static string Entries(string playlist) => playlist[playlist.IndexOf("#EXT-X-MAP", StringComparison.Ordinal)..];
    }

    [Fact]
    public async Task When_the_processing_fails_players_can_finish_what_is_there_and_no_other_begins()
    {
        var (id, job, version) = await BeginAsync();
        await stack.Library.PublishEarlyAsync(job, version.Catalogue, "360p", 0, 1);
        await stack.Library.PublishEarlyAsync(job, version.Catalogue, "audio", 0, 1);
        await PlayAsync(id, version);
        await stack.Library.FailAsync(id, job);
        await Poll.UntilAsync(
            () => stack.Replica.StatusAsync($"/stream/{id}/manifest?early=1"),
            status => status == HttpStatusCode.Conflict,
            _seenWithin,
            "the failure"
        );
        await RefusesAsync(id, "FAILED");
        var end = await stack.Replica.Client.GetStringAsync($"/stream/{id}/manifest/360p?early=1", Ct);
        Assert.EndsWith("v1-360p-00000.m4s\n#EXT-X-ENDLIST\n", end, StringComparison.Ordinal);
        await stack.Replica.ReadAllAsync(version, ["v1-360p-init.mp4", "v1-360p-00000.m4s", "v1-audio-00000.m4s"]);
    }

    [Fact]
    public async Task A_deleted_video_is_404_also_for_those_who_play_it_early()
    {
        var (id, job, version) = await BeginAsync();
        await stack.Library.PublishEarlyAsync(job, version.Catalogue, "360p", 0, 1);
        await stack.Library.PublishEarlyAsync(job, version.Catalogue, "audio", 0, 1);
        await PlayAsync(id, version);
        await stack.Library.DeleteAsync(id);
        foreach (var path in (string[])["manifest?early=1", "manifest/360p?early=1", "segment/v1-360p-00000.m4s"])
        {
            await Poll.UntilAsync(
                () => stack.Replica.StatusAsync($"/stream/{id}/{path}"),
                status => status == HttpStatusCode.NotFound,
                _seenWithin,
                path
            );
        }
    }

    [Fact]
    public async Task A_private_video_needs_its_token_before_it_is_ready_too_and_the_token_is_in_every_address()
    {
        var (owner, key) = await stack.Library.AddOwnerAsync();
        var (id, job, version) = await BeginAsync();
        await stack.Library.PublishEarlyAsync(job, version.Catalogue, "360p", 0, 1);
        await stack.Library.PublishEarlyAsync(job, version.Catalogue, "audio", 0, 1);
        await PlayAsync(id, version);
        await stack.Library.ShowAsync(id, owner, "private");
        await Poll.UntilAsync(
            () => stack.Replica.StatusAsync($"/stream/{id}/segment/v1-360p-00000.m4s"),
            status => status == HttpStatusCode.NotFound,
            _seenWithin,
            "the change"
        );
        Assert.Equal(HttpStatusCode.NotFound, await stack.Replica.StatusAsync($"/stream/{id}/manifest?early=1"));
        var token = key.Token(SigningPair.Claims(id));
        await PlayAsync(id, version, $"?token={token}");
        key.Dispose();
    }

    [Fact]
    public async Task While_the_database_is_unavailable_what_is_known_plays_on()
    {
        var (id, job, version) = await BeginAsync();
        await stack.Library.PublishEarlyAsync(job, version.Catalogue, "360p", 0, 1);
        await stack.Library.PublishEarlyAsync(job, version.Catalogue, "audio", 0, 1);
        await PlayAsync(id, version);
        stack.Database.Cut();
        try
        {
            await PlayAsync(id, version);
        }
        finally
        {
            stack.Database.Mend();
        }
    }

    [Theory]
    [InlineData("")]
    [InlineData("?seekable=1")]
    public async Task Without_the_database_a_video_that_may_have_become_private_is_503(string query)
    {
        var (id, job, version) = await BeginAsync();
        await stack.Library.PlanAsync(job, version.Catalogue);
        await stack.Library.PublishEarlyAsync(job, version.Catalogue, "360p", 0, 1);
        await stack.Library.PublishEarlyAsync(job, version.Catalogue, "audio", 0, 1);
        await stack.Library.EventsAreSentAsync();
        var replica = await stack.StartReplicaAsync();
        var segment = $"/stream/{id}/segment/v1-360p-00000.m4s{query}";
        Assert.Equal(HttpStatusCode.OK, await replica.StatusAsync(segment));
        stack.Database.Cut();
        try
        {
            replica.Time.Skipped = TimeSpan.FromSeconds(25);
            Assert.Equal(HttpStatusCode.ServiceUnavailable, await replica.StatusAsync(segment));
        }
        finally
        {
            stack.Database.Mend();
        }

        await Poll.UntilAsync(() => replica.StatusAsync(segment), status => status == HttpStatusCode.OK, Timely.Within(10), segment);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task While_the_database_does_not_answer_what_is_known_plays_on_before_the_gateway_gives_up()
    {
        var (id, job, version) = await BeginAsync();
        await stack.Library.PublishEarlyAsync(job, version.Catalogue, "360p", 0, 1);
        await stack.Library.PublishEarlyAsync(job, version.Catalogue, "audio", 0, 1);
        await PlayAsync(id, version);
        var replica = await stack.StartReplicaAsync($"Streaming:PlaylistReadSeconds={new Api.StreamingOptions().PlaylistReadSeconds}");
        string[] paths = [$"/stream/{id}/manifest/360p?early=1", $"/stream/{id}/segment/v1-360p-00000.m4s"];
        foreach (var path in paths)
        {
            await Poll.UntilAsync(() => replica.StatusAsync(path), status => status == HttpStatusCode.OK, _seenWithin, path);
        }

        TaskCompletionSource answers = new();
        stack.Database.Hold(answers.Task);
        try
        {
            foreach (var path in paths)
            {
                Assert.Equal(HttpStatusCode.OK, await replica.StatusAsync(path).WaitAsync(_gatewayWaits, Ct));
            }
        }
        finally
        {
            answers.SetResult();
        }
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task While_the_database_does_not_answer_what_is_not_known_is_503_before_the_gateway_gives_up()
    {
        var (unseen, _, _) = await BeginAsync();
        var (seen, job, version) = await BeginAsync();
        await stack.Library.PlanAsync(job, version.Catalogue);
        await stack.Library.PublishEarlyAsync(job, version.Catalogue, "360p", 0, 1);
        await stack.Library.PublishEarlyAsync(job, version.Catalogue, "audio", 0, 1);
        await stack.Library.EventsAreSentAsync();
        var replica = await stack.StartReplicaAsync($"Streaming:PlaylistReadSeconds={new Api.StreamingOptions().PlaylistReadSeconds}");
        var playing = $"/stream/{seen}/manifest?seekable=1";
        await Poll.UntilAsync(() => replica.StatusAsync(playing), status => status == HttpStatusCode.OK, Timely.Within(10), playing);
        string[] paths = ["manifest", "manifest?early=1", "manifest?seekable=1", "segment/v1-360p-00000.m4s?seekable=1"];

        TaskCompletionSource answers = new();
        stack.Database.Hold(answers.Task);
        try
        {
            replica.Time.Skipped = TimeSpan.FromSeconds(25);
            var requests = paths.SelectMany(path => new[] { seen, unseen }.Select(id => replica.StatusAsync($"/stream/{id}/{path}")));
            var statuses = await Task.WhenAll(requests).WaitAsync(_gatewayWaits, Ct);
            Assert.All(statuses, status => Assert.Equal(HttpStatusCode.ServiceUnavailable, status));
        }
        finally
        {
            answers.SetResult();
        }

        await Poll.UntilAsync(() => replica.StatusAsync(playing), status => status == HttpStatusCode.OK, Timely.Within(30), playing);
    }

    /// <summary>Adds a video that is being processed, with the objects of the version that it will have.</summary>
    private async Task<(Guid Id, Guid JobId, SeededVideo Version)> BeginAsync()
    {
        var (id, jobId) = await stack.Library.ProcessingAsync();
        return (id, jobId, await stack.Library.StoreAsync(id, 1, 9000, 8000, 7000, 6000));
    }

    private async Task RefusesAsync(Guid id, string state)
    {
        using var answer = await stack.Replica.RefusesAsync(HttpStatusCode.Conflict, "not-ready", $"/stream/{id}/manifest?early=1");
        Assert.Equal(state, (await answer.JsonAsync()).GetProperty("state").GetString());
    }

    /// <summary>Loads everything that the early manifest leads to, and compares it with the finished version.</summary>
    /// <returns>The media playlists by track.</returns>
    private async Task<Dictionary<string, string>> PlayAsync(Guid id, SeededVideo version, string query = "")
    {
        Dictionary<string, string> playlists = new(StringComparer.Ordinal);
        Uri manifest = new(stack.Replica.Address, $"/stream/{id}/manifest{query}{(query.Length == 0 ? '?' : '&')}early=1");
        foreach (var address in Addresses(await ReadAsync(manifest)).Select(address => new Uri(manifest, address)))
        {
            var text = await ReadAsync(address);
            playlists.Add(address.Segments[^1], text);
            foreach (var segment in Addresses(text).Select(segment => new Uri(address, segment)))
            {
                Assert.Equal(query, segment.Query);
                Assert.Equal(version.Segments[segment.Segments[^1]], await stack.Replica.Client.GetByteArrayAsync(segment, Ct));
            }
        }

        return playlists;

        async Task<string> ReadAsync(Uri playlist)
        {
            var text = await stack.Replica.Client.GetStringAsync(playlist, Ct);
            Testing.Media.HlsRules.Check($"{playlist}", text);
            return text;
        }

        static IEnumerable<string> Addresses(string text) =>
            text.Split('\n')
                .Select(line => line.Contains("URI=\"", StringComparison.Ordinal) ? line.Split("URI=\"")[1].Split('"')[0] : line)
                .Where(line => line is [not '#', ..]);
    }
}
