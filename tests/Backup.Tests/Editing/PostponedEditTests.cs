using Lifecycle.Contracts.Storage;
using Lifecycle.Contracts.Tasks;
using Lifecycle.Contracts.Videos;
using Lifecycle.Store.Tasks;
using Lifecycle.Store.Versions;
using Npgsql;

namespace Backup.Tests.Editing;

/// <summary>A repair meets an edit that has failed or is paused after its plan.</summary>
public sealed class PostponedEditTests(Studio studio) : IClassFixture<Studio>
{
    private RepairJobs Repairs => new(studio.Store.Database);

    private TaskOutcomes Outcomes => studio.Store.Get<TaskOutcomes>();

    [Theory]
    [InlineData("trim", "paused")]
    [InlineData("trim", "failed")]
    [InlineData("replace", "paused")]
    [InlineData("replace", "failed")]
    [InlineData("optimize", "paused")]
    public async Task The_video_is_repaired_and_the_edit_can_still_be_continued(string edit, string state)
    {
        var (video, stopped) = await StopEditAsync(edit, state);
        Assert.Equal(0, (await Repairs.ProgressAsync(Ct)).Blocked);

        await Repairs.StartNextAsync(long.MaxValue, Ct);
        var repair = await studio.PublishAsync();
        await studio.CallAsync(video, "DELETE /versions/1", 200);

        Assert.Equal(
            (video, EditKind.Repair, ObjectKeys.Source(video), 0),
            (repair.VideoId, repair.Edit, repair.SourceKey, repair.Range.Start)
        );
        Assert.Equal($"4 {(state == "failed" ? state : "processing")}, 3 current", await studio.VersionsAsync(video));
        Assert.Equal(state, await studio.Store.ScalarAsync<string>("select state from jobs where id = $1", stopped.JobId));
        Assert.Equal(edit == "replace" ? "v3 source source-" : "v3 source", await studio.SweepAsync(video));
        Assert.Null(await studio.ClaimAsync());

        await ContinueAsync(stopped, state);
        Assert.Equal(edit == "trim", await new BaseVersions(studio.Store.Database).FindAsync(stopped.JobId, Ct) is not null);
        var edited = await studio.PublishAsync();
        Assert.Equal((stopped.JobId, stopped.SourceKey, stopped.Range), (edited.JobId, edited.SourceKey, edited.Range));
        Assert.Equal("4 current, 3 replaced", await studio.VersionsAsync(video));
        await studio.StatusAsync(video, "segment/v4-360p-00000.m4s", 200);
    }

    [Theory]
    [InlineData("paused")]
    [InlineData("failed")]
    public async Task An_edit_that_is_continued_during_the_repair_wins(string state)
    {
        var (video, stopped) = await StopEditAsync("trim", state);
        await Repairs.StartNextAsync(long.MaxValue, Ct);

        await studio.PublishAsync(() => ContinueAsync(stopped, state));

        Assert.Equal("4 processing, 1 current", await studio.VersionsAsync(video));
        Assert.Equal(stopped.JobId, (await studio.PublishAsync()).JobId);
        Assert.Equal("4 current, 1 replaced", await studio.VersionsAsync(video));
    }

    [Fact]
    public async Task A_repair_cannot_undo_an_edit_that_an_older_service_has_continued()
    {
        var (video, stopped) = await StopEditAsync("trim", "paused");
        await Repairs.StartNextAsync(long.MaxValue, Ct);
        Assert.Equal(
            stopped.JobId,
            await studio.Store.ScalarAsync<Guid>("select id from jobs where video_id = $1 order by sequence desc limit 1", video)
        );
        await studio.Store.ExecuteAsync("update jobs set state = 'queued' where id = $1", stopped.JobId);

        Assert.Equal(stopped.JobId, (await studio.PublishAsync()).JobId);

        Assert.Equal("4 current, 1 replaced", await studio.VersionsAsync(video));
        var refusal = await Assert.ThrowsAsync<PostgresException>(() =>
            studio.Store.ExecuteAsync("update videos set version = 3 where id = $1", video) // as an older worker would
        );
        Assert.Equal("Version 3 cannot follow version 4.", refusal.MessageText);
    }

    [Theory]
    [InlineData(3, "4 failed, 1 current")]
    [InlineData(4, "3 processing, 1 current")]
    public async Task Either_can_be_discarded_alone(int version, string left)
    {
        var (video, _) = await StopEditAsync("trim", "failed");
        await Repairs.StartNextAsync(long.MaxValue, Ct);

        await studio.CallAsync(video, $"DELETE /versions/{version}", 200);

        Assert.Equal(left, await studio.VersionsAsync(video));
    }

    [Fact]
    public async Task A_repair_waits_until_a_paused_edit_has_stopped_and_is_not_repeated_if_it_fails()
    {
        var video = await AgedAsync();
        await studio.CallAsync(video, "PUT /trim", 202, new { start = 2 });
        var running = await studio.ClaimAsync();
        await studio.Owner.PostForJsonAsync($"/api/v1/jobs/{running.JobId}/pause", null);
        await Repairs.StartNextAsync(long.MaxValue, Ct);
        Assert.Equal("2 processing, 1 current", await studio.VersionsAsync(video));

        await Outcomes.PreemptAsync(running, Ct);
        await Repairs.StartNextAsync(long.MaxValue, Ct);
        await FailAsync(await studio.ClaimAsync());
        await Repairs.StartNextAsync(long.MaxValue, Ct);

        Assert.Equal("4 processing, 3 failed, 1 current", await studio.VersionsAsync(video));
        Assert.Equal(1, (await Repairs.ProgressAsync(Ct)).Blocked);
    }

    private async Task<Guid> AgedAsync()
    {
        await studio.Store.ExecuteAsync("update video_versions set needs_repair = false"); // of earlier tests
        var video = await studio.ReadyAsync();
        await studio.AgeAsync(video);
        return video;
    }

    private async Task<(Guid Video, ClaimedTask Task)> StopEditAsync(string edit, string state)
    {
        var video = await AgedAsync();
        await (
            edit switch
            {
                "trim" => studio.CallAsync(video, "PUT /trim", 202, new { start = 2 }),
                "optimize" => studio.CallAsync(video, "POST /optimization", 202),
                _ => studio.ReplaceAsync(video),
            }
        );
        var plan = await studio.ClaimAsync();
        await Outcomes.CompletePlanAsync(plan, "{}", new([], null), Ct);
        await (
            state == "failed"
                ? FailAsync(await studio.ClaimAsync())
                : studio.Owner.PostForJsonAsync($"/api/v1/jobs/{plan.JobId}/pause", null)
        );
        return (video, plan);
    }

    private async Task FailAsync(ClaimedTask task) =>
        await Outcomes.FailAsync(task, new(FailureCategory.Media, "Damaged.", null, IsPermanent: true), Ct);

    private async Task ContinueAsync(ClaimedTask edit, string state)
    {
        const string Letter = "select id from dead_letters where job_id = $1";
        var path =
            state == "failed" ? $"dlq/{await studio.Store.ScalarAsync<Guid>(Letter, edit.JobId)}/retry" : $"jobs/{edit.JobId}/resume";
        await studio.Owner.PostForJsonAsync($"/api/v1/{path}", null);
    }
}
