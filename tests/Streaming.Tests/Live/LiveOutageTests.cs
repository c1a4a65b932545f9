using System.Diagnostics;
using System.Net;

namespace Streaming.Tests.Live;

/// <summary>Live playback while the connection to the database is cut.</summary>
public sealed class LiveOutageTests(LiveStack stack) : IClassFixture<LiveStack>
{
    [Fact]
    public async Task Without_the_database_the_segments_of_a_stream_that_may_have_become_private_are_503()
    {
        var broadcast = await stack.BeginAsync();
        await broadcast.ConnectWithAsync(new Encoded("480p", [1]));
        await broadcast.AddAsync([new Encoded("480p", [2])]);
        var replica = await stack.StartReplicaAsync();
        var segment = $"{broadcast.Path}/segment/v1-480p-00000.m4s";
        Assert.Equal(HttpStatusCode.OK, await replica.StatusAsync(segment));
        stack.Database.Cut();
        try
        {
            replica.Time.Skipped = TimeSpan.FromSeconds(25);
            Assert.Equal(HttpStatusCode.ServiceUnavailable, await replica.StatusAsync(segment));
            Assert.Equal(HttpStatusCode.ServiceUnavailable, await replica.StatusAsync(segment)); // a failed read is not a fresh one
        }
        finally
        {
            stack.Database.Mend();
        }

        await Poll.UntilAsync(() => replica.StatusAsync(segment), status => status == HttpStatusCode.OK, Timely.Within(10), segment);
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Without_the_database_the_last_playlist_is_shown_for_six_seconds_and_segments_for_longer()
    {
        var broadcast = await stack.BeginAsync();
        await broadcast.ConnectWithAsync(new Encoded("480p", [1]));
        await broadcast.AddAsync([new Encoded("480p", [2])]);
        var unwatched = await stack.BeginAsync();
        await unwatched.ConnectAsync();
        await unwatched.AddAsync(2);
        var asked = Stopwatch.GetTimestamp();
        var before = await stack.Replica.Client.GetStringAsync($"{broadcast.Path}/manifest/480p");
        stack.Database.Cut();
        try
        {
            Assert.Equal(before, await stack.Replica.Client.GetStringAsync($"{broadcast.Path}/manifest/480p"));
            Assert.True(Stopwatch.GetElapsedTime(asked) < TimeSpan.FromSeconds(6), "The machine was too slow to tell.");
            Assert.Equal(HttpStatusCode.ServiceUnavailable, await stack.Replica.StatusAsync($"{unwatched.Path}/manifest"));
            var status = await Poll.UntilAsync(
                () => stack.Replica.StatusAsync($"{broadcast.Path}/manifest/480p"),
                status => status != HttpStatusCode.OK,
                Timely.Within(9),
                "The playlist is withdrawn"
            );
            Assert.Equal(HttpStatusCode.ServiceUnavailable, status);
            Assert.True(Stopwatch.GetElapsedTime(asked) >= TimeSpan.FromSeconds(6));
            using var away = await stack.Replica.GetAsync($"{broadcast.Path}/manifest/480p");
            Assert.Equal(TimeSpan.FromSeconds(2), away.Headers.RetryAfter!.Delta);
            Assert.Equal([2], await stack.Replica.Client.GetByteArrayAsync($"{broadcast.Path}/segment/v1-480p-00000.m4s"));
            Assert.Equal([1], await stack.Replica.Client.GetByteArrayAsync($"{broadcast.Path}/segment/v1-480p-init.mp4"));
        }
        finally
        {
            stack.Database.Mend();
        }

        await broadcast.AddAsync(2);
        await Poll.UntilAsync(
            () => stack.Replica.StatusAsync($"{broadcast.Path}/manifest/480p"),
            status => status == HttpStatusCode.OK,
            TimeSpan.FromSeconds(5),
            "The playlist is back"
        );
        Assert.Equal(1, Listing.Read(await stack.Replica.Client.GetStringAsync($"{broadcast.Path}/manifest/480p")).Last);
    }
}
