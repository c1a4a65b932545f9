using System.Net;
using Streaming.Tests.Platform;
using Testing.Media;

namespace Streaming.Tests.Lifecycle;

/// <summary>The whole length of a video before it is READY, and requests that wait for a segment.</summary>
public sealed class SeekableTests(Stack stack) : IClassFixture<Stack>, IAsyncLifetime
{
    private const string Late = "v1-360p-00001.m4s";

    private Guid _id;
    private Guid _job;
    private SeededVideo _version = null!;

    public async ValueTask InitializeAsync()
    {
        (_id, _job) = await stack.Library.ProcessingAsync();
        _version = await stack.Library.StoreAsync(_id, 1, 400, 400, 400);
        Assert.Equal(HttpStatusCode.Conflict, await stack.Replica.StatusAsync(At("manifest")));
        await stack.Library.PlanAsync(_job, _version.Catalogue);
    }

    public ValueTask DisposeAsync() => default;

    [Fact]
    public async Task The_playlists_are_those_of_the_finished_version_and_other_addresses_are_still_409()
    {
        var (multivariant, playlist) = (await TextAsync(At("manifest")), await TextAsync(At("manifest/720p")));
        Assert.Equal(["manifest/360p?seekable=1", "manifest/720p?seekable=1"], multivariant.Split('\n').Where(line => line is ['m', ..]));
        foreach (var path in (string[])["manifest", "manifest?early=1", $"segment/{Late}", "manifest.mpd?seekable=1"])
        {
            Assert.Equal(HttpStatusCode.Conflict, await stack.Replica.StatusAsync($"/stream/{_id}/{path}"));
        }

        foreach (var name in (string[])["v1-360p-00003.m4s", "v2-360p-00001.m4s", "v1-240p-init.mp4", "x"])
        {
            using var refusal = await stack.Replica.RefusesAsync(HttpStatusCode.NotFound, "unknown-segment", At($"segment/{name}"));
        }

        Assert.Empty(await stack.Library.WantedAsync(_job));
        await stack.Library.CommitAsync(_id, _version.Catalogue);
        var finished = playlist.Replace("?seekable=1", "", StringComparison.Ordinal);
        await Poll.UntilAsync(() => TextAsync(At("manifest/720p")), text => text == finished, Timely.Within(10), "the finished playlist");
    }

    [Theory]
    [InlineData("encoded", HttpStatusCode.OK)]
    [InlineData("ready", HttpStatusCode.OK)]
    [InlineData("failed", HttpStatusCode.Conflict)]
    [InlineData("deleted", HttpStatusCode.NotFound)]
    [InlineData("private", HttpStatusCode.NotFound)]
    public async Task A_request_wants_its_task_and_the_next_and_waits_for_what_happens(string change, HttpStatusCode status)
    {
        var request = Poll.UntilAsync(
            () => stack.Replica.GetAsync(At($"segment/{Late}")),
            response => response.StatusCode != HttpStatusCode.GatewayTimeout,
            Timely.Within(30),
            "a final response"
        );
        await Poll.UntilAsync(() => stack.Library.WantedAsync(_job), wanted => wanted is [1, 2], Timely.Within(10), "the wanted tasks");
        await (
            change switch
            {
                "encoded" => stack.Library.PublishEarlyAsync(_job, _version.Catalogue, "360p", 1, 1),
                "ready" => stack.Library.CommitAsync(_id, _version.Catalogue),
                "failed" => stack.Library.FailAsync(_id, _job),
                "deleted" => stack.Library.DeleteAsync(_id),
                _ => stack.Library.ShowAsync(_id, (await stack.Library.AddOwnerAsync()).OwnerId, "private"),
            }
        );
        using var final = await request;
        Assert.Equal(status, final.StatusCode);
        Assert.Equal(status == HttpStatusCode.OK, (await final.Content.ReadAsByteArrayAsync(Ct)).SequenceEqual(_version.Segments[Late]));
    }

    [Fact]
    public async Task The_time_and_the_number_of_waiting_requests_are_bounded()
    {
        var replica = await stack.StartReplicaAsync("Streaming:SegmentWaitSeconds=1");
        var started = TimeProvider.System.GetTimestamp();
        using var late = await replica.RefusesAsync(HttpStatusCode.GatewayTimeout, "segment-pending", At($"segment/{Late}"));
        Assert.InRange(TimeProvider.System.GetElapsedTime(started), TimeSpan.FromSeconds(0.9), Timely.Within(6));
        Assert.Equal("1", late.Header("Retry-After"));

        Api.Videos.WaitingRequests waiting = new(
            Microsoft.Extensions.Options.Options.Create(new Api.StreamingOptions { WaitingRequests = 2 })
        );
        Assert.Equal([true, false, true, false], new[] { _id, _id, Guid.NewGuid(), Guid.NewGuid() }.Select(waiting.TryEnter).ToList());
        waiting.Leave(_id);
        Assert.True(waiting.TryEnter(_id));
    }

    [Fact]
    public async Task Only_what_a_token_allows_of_a_private_video_is_listed_served_or_wanted()
    {
        var (owner, key) = await stack.Library.AddOwnerAsync();
        await stack.Library.ShowAsync(_id, owner, "private");
        await stack.Library.PublishEarlyAsync(_job, _version.Catalogue, "360p", 1, 1);
        var claims = SigningPair.Claims(_id);
        claims["max_height"] = 360;
        var token = $"token={key.Token(claims)}";
        var large = At("segment/v1-720p-00001.m4s");
        foreach (var path in (string[])[At("manifest"), At("manifest/360p"), At($"segment/{Late}"), large, $"{large}&{token}"])
        {
            Assert.Equal(HttpStatusCode.NotFound, await stack.Replica.StatusAsync(path));
        }

        Assert.Empty(await stack.Library.WantedAsync(_job));
        var variants = (await TextAsync($"{At("manifest")}&{token}")).Split('\n').Where(line => line is ['m', ..]);
        Assert.Equal([$"manifest/360p?{token}&seekable=1"], variants);
        using var segment = await stack.Replica.GetAsync($"{At($"segment/{Late}")}&{token}");
        Assert.Equal(_version.Segments[Late], await segment.Content.ReadAsByteArrayAsync(Ct));
        Assert.True(segment.Headers.CacheControl is { Private: true, NoStore: true });
    }

    [Fact]
    public async Task Another_plan_has_other_addresses()
    {
        await stack.Library.PublishEarlyAsync(_job, _version.Catalogue, "360p", 1, 1);
        Assert.Equal(HttpStatusCode.OK, await stack.Replica.StatusAsync(At($"segment/{Late}")));
        await stack.Library.PlanAgainAsync(_job, _version.Catalogue with { Version = 2 });
        await Poll.UntilAsync(
            () => stack.Replica.StatusAsync(At("manifest/v2-360p")),
            status => status == HttpStatusCode.OK,
            Timely.Within(10),
            "the new plan"
        );
        Assert.Equal(HttpStatusCode.NotFound, await stack.Replica.StatusAsync(At("manifest/360p")));
        Assert.Equal(HttpStatusCode.NotFound, await stack.Replica.StatusAsync(At($"segment/{Late}")));
    }

    private string At(string path) => $"/stream/{_id}/{path}?seekable=1";

    private async Task<string> TextAsync(string path)
    {
        var text = await stack.Replica.Client.GetStringAsync(path, Ct);
        HlsRules.Check(path, text);
        return text;
    }
}
