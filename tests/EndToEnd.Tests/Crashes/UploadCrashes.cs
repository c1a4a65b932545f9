using System.Net;
using System.Text.Json;
using Aspire.Hosting.ApplicationModel;
using VideoPlatform.Data;

namespace EndToEnd.Tests.Crashes;

/// <summary>Kills Upload.Api and the relay of the outbox at their critical points.</summary>
public sealed class UploadCrashes(Platform platform)
{
    private static readonly TimeSpan _within = TimeSpan.FromMinutes(2);

    [Fact]
    public async Task Killed_mid_body_it_leaves_nothing_and_the_client_tries_again()
    {
        platform.Arm(FaultPoint.UploadMidBody, "kill");
        var before = await VideosAsync();
        using var broken = await TryAsync(await Library.NoisyClipAsync(), Guid.NewGuid().ToString());
        await platform.HitAsync(FaultPoint.UploadMidBody);
        Assert.NotEqual(HttpStatusCode.Created, broken?.StatusCode);
        await new CrashChecks(platform).CheckNothingIsLeftAsync();
        Assert.Equal(before, await VideosAsync());
        await platform.HealthyAsync();
    }

    /// <summary>All bytes are durable. Recovery completes the upload, and the client's retry returns the same video.</summary>
    [Theory]
    [InlineData(FaultPoint.UploadBeforeCompleteObject, Traits = ["Category", "Long"])]
    [InlineData(FaultPoint.UploadAfterCompleteObject)]
    public async Task Killed_with_all_bytes_sent_the_upload_is_finished_forward(FaultPoint point)
    {
        platform.Arm(point, "kill");
        var source = await Library.ShortClipAsync();
        var key = Guid.NewGuid().ToString();
        var before = await VideosAsync();
        using var broken = await TryAsync(source, key);
        await platform.HitAsync(point);
        Assert.NotEqual(HttpStatusCode.Created, broken?.StatusCode);

        var retried = await RetriedAsync(source, key);
        Assert.Equal([retried], (await VideosAsync()).Except(before)); // both requests created only one video
        await new CrashChecks(platform).CheckAsync(source, retried);
        await platform.HealthyAsync();
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_relay_killed_between_publish_and_mark_publishes_again_and_nobody_sees_it_twice()
    {
        platform.Arm(FaultPoint.OutboxAfterPublish, "kill");
        var source = await Library.ShortClipAsync();
        var key = Guid.NewGuid().ToString();
        using var first = await TryAsync(source, key);
        await platform.HitAsync(FaultPoint.OutboxAfterPublish);

        // Killing an Upload.Api breaks the client's request, killing a worker does not. The retry returns the same video in both cases.
        var video = await RetriedAsync(source, key);
        var states = await StatesAsync(video);
        Assert.Equal(states.Distinct(), states);
        Assert.Equal("READY", states[^1]);
        await new CrashChecks(platform).CheckAsync(source, video);
        await Poll.UntilAsync(
            () => platform.Store.ScalarAsync<long>("select count(*) from outbox"),
            rows => rows == 0,
            _within,
            "an empty outbox"
        );
        await platform.HealthyAsync();
    }

    /// <summary>Returns the states that a client receives until the stream closes.</summary>
    private async Task<List<string>> StatesAsync(Guid video)
    {
        await using var client = await StatusClient.ConnectAsync(platform.Http.BaseAddress!, video);
        return [.. (await client.RestAsync()).Select(message => JsonElement.Parse(message).GetProperty("state").GetString()!)];
    }

    /// <summary>Repeats an upload until it is 201.</summary>
    private Task<Guid> RetriedAsync(byte[] source, string key) =>
        Poll.UntilAsync(
            async () =>
            {
                using var answer = await TryAsync(source, key);
                return answer?.StatusCode == HttpStatusCode.Created ? await Platform.VideoIdAsync(answer) : Guid.Empty;
            },
            video => video != Guid.Empty,
            _within,
            "the retry's 201"
        );

    /// <returns>The answer, or <see langword="null"/> if the connection broke before it arrived.</returns>
    private async Task<HttpResponseMessage?> TryAsync(byte[] source, string key)
    {
        using HttpRequestMessage request = new(HttpMethod.Post, "/upload") { Content = Platform.Form(source) };
        request.Headers.Add("Idempotency-Key", key);
        try
        {
            return await platform.Http.SendAsync(request, Ct);
        }
        catch (HttpRequestException)
        {
            return null;
        }
    }

    private Task<List<Guid>> VideosAsync() => platform.Store.QueryAsync("select id from videos order by id", row => row.GetGuid(0));
}
