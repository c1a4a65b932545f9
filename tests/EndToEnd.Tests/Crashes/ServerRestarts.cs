using System.Net;
using Aspire.Hosting.ApplicationModel;
using VideoPlatform.Data;

namespace EndToEnd.Tests.Crashes;

/// <summary>Restarts the servers that the platform depends on while it works.</summary>
public sealed class ServerRestarts(Platform platform)
{
    private static readonly int _most = Amount.Of(usual: 4, full: 10);

    [Theory]
    [InlineData("messaging", Traits = ["Category", "Long"])]
    [InlineData("postgres", Traits = ["Category", "Long"])]
    [InlineData("gateway", Traits = ["Category", "Long"])]
    [InlineData("minio", Traits = ["Category", "Long"])]
    public async Task What_was_answered_201_becomes_READY_over_a_restart_of(string server)
    {
        var source = await Library.ShortClipAsync();
        List<Guid> accepted = [await platform.Http.UploadAsync(source), await platform.Http.UploadAsync(source)];
        var restarted = platform.RestartAsync(server);
        try
        {
            // Uploads continue during the restart.
            while (!restarted.IsCompleted && accepted.Count < _most)
            {
                if (await TryUploadAsync(source, mayBreak: server == "gateway") is { } video)
                {
                    accepted.Add(video);
                }
            }
        }
        finally
        {
            await restarted;
        }

        accepted.Add(await platform.Http.UploadAsync(source));
        foreach (var video in accepted)
        {
            await platform.EndsAsync(video, "READY");
        }

        await new CrashChecks(platform).CheckAsync(source, accepted);
    }

    /// <summary>Kills a random service or server, or the gateway, twenty times.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public async Task What_was_answered_201_becomes_READY_whatever_is_killed()
    {
        const int Rounds = 20;
        var random = RunOrder.NewRandom();
        var source = await Library.ShortClipAsync();
        List<Guid> accepted = [];
        for (var round = 0; round < Rounds; round++)
        {
            var victim = platform.Running[random.Next(platform.Running.Count)];
            TestContext.Current.TestOutputHelper?.WriteLine($"{round}: {victim}");
            var uploading = TryUploadAsync(source, mayBreak: true);
            await platform.KillAsync(victim).WaitAsync(Library.EndsWithin, Ct);
            if (await uploading is { } video)
            {
                accepted.Add(video);
            }
        }

        platform.Store.Database.Source.Clear(); // the server's restart can break pooled connections
        accepted.Add(await platform.Http.UploadAsync(source));
        foreach (var video in accepted)
        {
            await platform.EndsAsync(video, "READY");
        }

        await new CrashChecks(platform).CheckAsync(source, accepted);
    }

    /// <summary>Uploads a video. The platform can refuse it, but must not lose what it answers with 201.</summary>
    /// <param name="mayBreak">True if the gateway can be killed, which breaks the connection.</param>
    private async Task<Guid?> TryUploadAsync(byte[] source, bool mayBreak)
    {
        try
        {
            using var answer = await platform.Http.PostAsync("/upload", Platform.Form(source), Ct);
            Assert.True((int)answer.StatusCode is 201 or 500 or 503, $"{answer.StatusCode}");
            return answer.StatusCode == HttpStatusCode.Created ? await Platform.VideoIdAsync(answer) : null;
        }
        catch (HttpRequestException) when (mayBreak)
        {
            return null;
        }
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task An_outage_of_S3_longer_than_all_retries_fails_no_video_and_spends_no_attempt()
    {
        await Pool.IdleAsync(platform);
        var source = await Library.ShortClipAsync();
        platform.Arm(FaultPoint.TaskChunk, "delay 2");
        Guid[] videos = [await platform.Http.UploadAsync(source), await platform.Http.UploadAsync(source)];
        await platform.HitAsync(FaultPoint.TaskChunk);
        await platform.CommandAsync("minio", KnownResourceCommands.StopCommand);
        try
        {
            await Task.Delay(TimeSpan.FromSeconds(35), TimeProvider.System, Ct); // the duration of the outage
            foreach (var video in videos)
            {
                Assert.NotEqual("FAILED", await StateAsync(video));
            }
        }
        finally
        {
            await platform.CommandAsync("minio", KnownResourceCommands.StartCommand);
            await platform.HealthyAsync("minio");
        }

        await new CrashChecks(platform).CheckAsync(source, videos);
        Assert.Equal(1, await platform.Store.ScalarAsync<int>("select max(attempt) from tasks where video_id = any($1)", videos));
        Assert.NotEqual(
            0,
            await platform.Store.ScalarAsync<long>(
                "select count(*) from task_runs r join tasks t on t.id = r.task_id where r.outcome = 'Snoozed' and t.video_id = any($1)",
                videos
            )
        );
    }

    private Task<string> StateAsync(Guid video) => platform.Store.ScalarAsync<string>("select state from videos where id = $1", video);
}
