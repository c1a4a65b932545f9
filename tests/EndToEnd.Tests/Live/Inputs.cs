using System.Net;
using Testing.Media;

namespace EndToEnd.Tests.Live;

/// <summary>Tests inputs that are not allowed, and an input that never arrives.</summary>
public sealed class Inputs(Platform platform)
{
    /// <summary>Longer than Streams:ConfirmationSeconds, which is 25 here.</summary>
    private static readonly TimeSpan _givenUpWithin = TimeSpan.FromSeconds(45);

    /// <summary>In the meantime, checks that pushes without the right key are refused.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public async Task An_SRT_input_that_never_comes_ends_in_WorkflowFailed_and_FAILED()
    {
        await Pool.IdleAsync(platform);
        using var owner = await Account.NewAsync(platform);
        await using var events = await StreamEvents.ListenAsync(platform);
        var absent = await TestStream.ProvisionedAsync(platform, owner, $"srt://127.0.0.1:{FreePorts.Udp()}");
        await PushesAreRefusedAsync(owner);
        var failed = await absent.WorkflowAsync("WorkflowFailed", _givenUpWithin);
        Assert.Equal("FAILED", failed.GetProperty("status").GetString());
        var steps = failed
            .GetProperty("workflow")
            .GetProperty("steps")
            .EnumerateArray()
            .ToDictionary(step => step.GetProperty("state").GetString()!, step => step);
        Assert.Equal("Timeout", steps["AwaitLifecycleConfirmation"].GetProperty("outcome").GetString());
        Assert.InRange(steps["AwaitLifecycleConfirmation"].GetProperty("seconds").GetDouble(), 24.9, 30);
        Assert.Equal("Success", steps["HandleProvisionFailure"].GetProperty("outcome").GetString());
        await events.ToldAsync(absent.Id, "StreamProvisionRequested", "FAILED");
        Assert.Equal(
            0,
            await platform.Store.ScalarAsync<long>(
                "select count(*) from live_sessions where stream_id = $1 and state <> 'closed'",
                absent.Id
            )
        );
    }

    [Theory]
    [InlineData("file:///etc/passwd", "ingestEndpoints[0].")]
    [InlineData("http://127.0.0.1/live.m3u8", "ingestEndpoints[0].")]
    [InlineData("rtmp://example.com/live/{id}", "ingestEndpoints[0].url")]
    [InlineData("srt://example.com:9000", "ingestEndpoints[0].url")]
    [InlineData("srt://127.0.0.1:9000?mode=listener", "ingestEndpoints[0].url")]
    [InlineData("rtmp://{own}/live/another-stream", "ingestEndpoints[0].url")]
    public async Task An_endpoint_that_is_not_allowed_is_400_and_leaves_no_stream(string url, string issue)
    {
        using var owner = await Account.NewAsync(platform);
        var id = TestStream.NewId();
        var own = new Uri(TestStream.IngestUrl(platform, id));
        using var answer = await TestStream.PostAsync(
            owner.Http,
            id,
            url.Replace("{id}", id, StringComparison.Ordinal).Replace("{own}", own.Authority, StringComparison.Ordinal)
        );
        Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
        var issues = (await answer.JsonAsync()).GetProperty("issues").EnumerateArray().Select(each => each.GetString()!).ToList();
        Assert.Contains(issues, each => each.StartsWith(issue, StringComparison.Ordinal));
        using var unknown = await owner.Http.GetAsync($"/streams/{id}", Ct);
        Assert.Equal(HttpStatusCode.NotFound, unknown.StatusCode);
    }

    [Fact]
    public async Task The_RTMP_server_s_questions_are_not_for_clients_of_the_gateway()
    {
        using var answer = await platform.Http.PostAsync("/ingest/publish", new FormUrlEncodedContent([new("app", "live")]), Ct);
        Assert.Equal(HttpStatusCode.NotFound, answer.StatusCode);
    }

    [Fact]
    public async Task What_viewers_show_to_watch_a_stream_stands_in_no_log_of_the_gateway()
    {
        var id = TestStream.NewId();
        using var answer = await platform.Http.GetAsync($"/stream/{id}/manifest?entitlement=shown-by-a-viewer", Ct);
        Assert.Equal(HttpStatusCode.NotFound, answer.StatusCode);
        var log = Assert.Single(Directory.EnumerateFiles(platform.StateFolder, "access.log", SearchOption.AllDirectories), file =>
            file.Contains("gateway", StringComparison.Ordinal)
        );
        var text = await Poll.UntilAsync(
            () => File.ReadAllTextAsync(log, Ct),
            seen => seen.Contains($"/stream/{id}/manifest", StringComparison.Ordinal),
            _givenUpWithin,
            "the request's line"
        );
        Assert.DoesNotContain("shown-by-a-viewer", text, StringComparison.Ordinal);
    }

    private async Task PushesAreRefusedAsync(Account owner)
    {
        var stream = await TestStream.ProvisionedAsync(platform, owner);
        var push = await stream.PushUrlAsync();
        var place = push.Split('?')[0];
        string[] refused =
        [
            place,
            $"{place}?key=",
            $"{place}?key=wrong",
            $"{push}&name=other",
            $"{push}&key=wrong",
            push.Replace("/live/", "/other/", StringComparison.Ordinal),
            push.Replace(stream.Id, TestStream.NewId(), StringComparison.Ordinal),
        ];
        foreach (var url in refused)
        {
            await AssertRefusedAsync(url);
        }

        // The key allows pushing, not playing.
        await using (var broadcaster = Broadcaster.Push(push))
        {
            await stream.StatusAsync("READY", _givenUpWithin);
            var (_, messages) = await Tool.RunAsync(
                "ffmpeg",
                "-nostdin",
                "-v",
                "error",
                "-rw_timeout",
                "10000000",
                "-i",
                push,
                "-t",
                "1",
                "-c",
                "copy",
                "-f",
                "null",
                "-"
            );
            Assert.NotEmpty(messages);
        }

        // The stream has ended, so its key is no longer valid.
        await stream.StatusAsync("COMPLETE", _givenUpWithin);
        await AssertRefusedAsync(push);
    }

    private static async Task AssertRefusedAsync(string url)
    {
        await using var broadcaster = Broadcaster.Push(url);
        var (exitCode, messages) = await broadcaster.EndedAsync();
        Assert.NotEqual(0, exitCode); // the number depends on ffmpeg's version
        var reason = url.Contains("/live/", StringComparison.Ordinal) ? "The push was refused." : "must end with /live.";
        Assert.Contains(reason, messages, StringComparison.Ordinal);
    }
}
