using VideoPlatform.Data;

namespace Backup.Tests.Editing;

public sealed class LostReplacementTests(Studio studio) : IClassFixture<Studio>
{
    [Theory]
    [InlineData("form", 409)]
    [InlineData("parts", 404)]
    [InlineData("tus", 404)]
    public async Task An_upload_whose_video_is_deleted_meanwhile_never_reports_success(string protocol, int repeated)
    {
        var (video, file) = (await studio.ReadyAsync(), SessionClient.Random(300));
        using var client = await studio.ReplacerAsync(video);
        var parts = protocol == "parts" ? await client.OpenAsync(file.Length) : default;
        var tus = protocol == "tus" ? await client.CreateAsync(file.Length) : "";
        await (protocol == "parts" ? client.PartAsync(parts, 1, file) : Task.CompletedTask);

        // Both requests queue for the video's lock: the upload is admitted before the deletion, and ends after it.
        await using var holder = await studio.Store.Database.Source.OpenConnectionAsync(Ct);
        await using var held = await holder.BeginTransactionAsync(Ct);
        await holder.ExecuteAsync("select from videos where id = $1 for update", [video], Ct);
        var deleting = studio.CallAsync(video, "DELETE", 204);
        await WaitersAsync(1);
        var sending = SendAsync();
        await WaitersAsync(2);
        await held.RollbackAsync(Ct);
        await deleting;

        using var refused = await sending;
        await refused.ProblemAsync(409, "nothing-replaced");
        await studio.CallAsync(video, "POST /restore", 200);
        using var again = await (protocol == "tus" ? client.TusAsync("HEAD", tus, null) : SendAsync());
        Assert.Equal(
            (repeated, "1 current", "v1 source"),
            ((int)again.StatusCode, await studio.VersionsAsync(video), await studio.SweepAsync(video))
        );

        Task<HttpResponseMessage> SendAsync() =>
            protocol switch
            {
                "form" => client.Http.PostAsync(
                    "/upload",
                    new MultipartFormDataContent { { new ByteArrayContent(file), "file", "b.mp4" } },
                    Ct
                ),
                "parts" => client.CompleteAsync(parts),
                _ => client.PatchAsync(tus, 0, file),
            };
    }

    private Task WaitersAsync(int count)
    {
        const string Waiters = "select count(*) from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'";
        return Poll.UntilAsync(() => studio.Store.ScalarAsync<long>(Waiters), seen => seen >= count, Timely.Within(20), "waiting requests");
    }
}
