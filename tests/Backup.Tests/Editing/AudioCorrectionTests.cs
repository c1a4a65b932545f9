using Lifecycle.Contracts.Media;
using Lifecycle.Contracts.Tasks;

namespace Backup.Tests.Editing;

/// <summary>Which jobs get a correction. The tests play the worker.</summary>
public sealed class AudioCorrectionTests(Studio studio) : IClassFixture<Studio>
{
    private const string Cancelling = """
        {"levels":[{"name":"audio-1","isDescription":false,"soundSeconds":12,"oppositeSeconds":12,"alikeSeconds":0}]}
        """;

    private static readonly AudioCorrection _inverted = new(Inverted: ["audio-1"]);

    [Fact]
    public async Task A_video_without_a_fault_gets_no_new_version()
    {
        var video = await studio.ReadyAsync();

        await studio.CallAsync(video, "PUT /audio-correction", 202);
        await studio.CallAsync(video, "DELETE /audio-correction", 202);

        Assert.Equal("1 current", await studio.VersionsAsync(video));
    }

    [Fact]
    public async Task A_correction_and_an_unfinished_trim_keep_each_other()
    {
        var video = await FaultyAsync();
        await studio.CallAsync(video, "PUT /trim", 202, new { start = 2, remove_older = true });
        await studio.CallAsync(video, "PUT /audio-correction", 202);
        await studio.CallAsync(video, "PUT /audio-correction", 202);
        Assert.Equal("3 processing, 1 current", await studio.VersionsAsync(video));
        var both = await studio.PublishAsync();
        Assert.Equal(
            (new SourceRange(2, null), _inverted, "3 current"),
            (both.Range, both.AudioCorrection, await studio.VersionsAsync(video))
        );

        await studio.CallAsync(video, "DELETE /audio-correction", 202);
        await studio.CallAsync(video, "PUT /trim", 202, new { start = 3 });
        var undone = await studio.PublishAsync();
        Assert.Equal((new SourceRange(3, null), AudioCorrection.None), (undone.Range, undone.AudioCorrection));
    }

    [Fact]
    public async Task A_correction_stays_with_its_file()
    {
        var video = await FaultyAsync();
        await studio.CallAsync(video, "PUT /audio-correction", 202);
        await studio.PublishAsync();

        await studio.ReplaceAsync(video);
        await studio.CallAsync(video, "PUT /audio-correction", 409);
        Assert.Null((await studio.PublishAsync()).AudioCorrection);
        await studio.CallAsync(video, "POST /versions/2/restore", 202);
        Assert.Equal(_inverted, (await studio.PublishAsync()).AudioCorrection);
        await studio.CallAsync(video, "POST /versions/1/restore", 202);
        Assert.Equal(AudioCorrection.None, (await studio.PublishAsync()).AudioCorrection);
    }

    [Fact]
    public async Task A_job_that_an_earlier_release_creates_is_corrected_too_and_needs_a_worker_of_this_one()
    {
        const string AsOldRelease = """
            with made as (
                insert into jobs (id, video_id, kind, state, version, edit)
                values (gen_random_uuid(), $1, 'optimize', 'queued', 3, 'optimize') returning *)
            insert into tasks (id, job_id, video_id, kind, ordinal, state, priority, job_sequence, owner, needs)
            select gen_random_uuid(), id, video_id, 'plan', 0, 'runnable', priority, sequence, '', '{job:optimize}' from made
            returning needs
            """;
        var video = await FaultyAsync();
        await studio.CallAsync(video, "PUT /audio-correction", 202);
        await studio.PublishAsync();

        Assert.Equal(["job:optimize", WorkerFeatures.AudioCorrection], await studio.Store.ScalarAsync<string[]>(AsOldRelease, video));
        Assert.Equal(
            _inverted,
            AudioCorrection.Parse(
                await studio.Store.ScalarAsync<string>("select audio_correction::text from jobs where video_id = $1 and version = 3", video)
            )
        );
    }

    private async Task<Guid> FaultyAsync()
    {
        var video = await studio.ReadyAsync();
        await studio.Store.ExecuteAsync("update video_versions set media = $2::jsonb where video_id = $1", video, Cancelling);
        return video;
    }
}
