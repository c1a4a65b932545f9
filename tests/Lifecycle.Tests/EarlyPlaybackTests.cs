using Lifecycle.Contracts;
using Lifecycle.Contracts.Media;
using Lifecycle.Contracts.Storage;
using Lifecycle.Contracts.Tasks;
using Lifecycle.Contracts.Videos;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Tasks;
using Lifecycle.Store.Videos;
using Lifecycle.Tests.Webhooks;
using VideoPlatform.Management.Jobs;

namespace Lifecycle.Tests;

/// <summary>What players can load before a video is READY: since when, until when, and what becomes of it.</summary>
public sealed partial class EarlyPlaybackTests(SharedStore shared) : IClassFixture<SharedStore>, IAsyncLifetime
{
    private const string Probe = """
        {"container":"mov","bytes":10,"durationSeconds":60,"videoCodec":"h264","width":640,"height":360,"rotation":0,"audioCodecs":["aac"]}
        """;

    private readonly TestStore _store = shared.Store;
    private ApiHost _host = null!;
    private TestAccount _owner = null!;

    private TaskOutcomes Outcomes => _store.Get<TaskOutcomes>();

    private VideoStore Videos => _store.Get<VideoStore>();

    public async ValueTask InitializeAsync()
    {
        await shared.EmptyAsync();
        _host = await shared.HostAsync();
        _owner = await TestAccount.RegisterAsync(_host, Ct);
    }

    public ValueTask DisposeAsync()
    {
        _owner.Http.Dispose();
        return default;
    }

    [Fact]
    public async Task A_video_is_playable_when_its_opening_and_its_sound_have_begun_and_until_it_is_ready()
    {
        var (video, opening, sound) = await BeginAsync();
        await Outcomes.PublishAsync(sound, Segment(sound, "audio"), Ct);
        Assert.Null(await PlayableAsync(video));
        await Outcomes.CompletePartAsync(opening, "{}", Segment(opening, "360p"), Ct);
        Assert.Equal($"/stream/{video}/manifest?early=1", await PlayableAsync(video));

        await Outcomes.CompletePartAsync(sound, "{}", null, Ct);
        await _store.FinishAsync(await _store.ClaimAsync());
        Assert.Null(await PlayableAsync(video));
        Assert.Equal(0, await RowsAsync());
    }

    [Fact]
    public async Task What_a_lost_run_has_published_stays_and_the_rest_goes()
    {
        var (video, opening, zombie) = await BeginAsync();
        var published = await _store.PutAsync(zombie, "audio/0.m4s");
        await _store.PutAsync(zombie, "audio/1.m4s");
        await Outcomes.PublishAsync(zombie, Segment(zombie, "audio", published), Ct);
        await _store.ExecuteAsync("update tasks set lease_until = now() - interval '1 second' where id = $1", zombie.TaskId);
        await _store.Get<StalledWorkRecovery>().PassAsync(Ct);
        await Outcomes.PublishAsync(zombie, Segment(zombie, "audio"), Ct); // too late
        Assert.Equal(1, await RowsAsync());
        await Outcomes.SweepAsync(video, Ct);
        Assert.Equal([published], await SweptAsync(video));

        // The next run writes the same segment again. The first one still counts.
        var again = await _store.ClaimAsync();
        Assert.Equal(zombie.TaskId, again.TaskId);
        await Outcomes.PublishAsync(again, Segment(again, "audio", await _store.PutAsync(again, "audio/0.m4s")), Ct);
        var early = await Outcomes.EarlyAsync(opening.JobId, Ct);
        Assert.Equal(published, Assert.Single(early.List(Extent.Growing).Audio[0].Segments).Object.Key);

        Assert.Equal(TransitionOutcome.Moved, await Videos.DeleteAsync(video, Ct));
        Assert.Empty(await SweptAsync(video));
        Assert.Equal(0, await RowsAsync());
    }

    [Fact]
    public async Task A_failed_video_keeps_its_beginning_until_its_job_is_given_up()
    {
        var (video, opening, sound) = await BeginAsync();
        await Outcomes.PublishAsync(sound, Segment(sound, "audio"), Ct);
        await Outcomes.CompletePartAsync(opening, "{}", Segment(opening, "360p"), Ct);
        await Outcomes.FailAsync(sound, new(FailureCategory.Media, "no good", null, IsPermanent: true), Ct);
        Assert.Null(await PlayableAsync(video));
        Assert.Equal((VideoState.Failed, true), await EarlyAsync());

        var letters = _store.Get<DeadLetters>();
        var letter = Assert.Single(await letters.ListAsync(null, null, 10, Ct));
        Assert.Equal(TransitionOutcome.Moved, await letters.ReplayAsync(letter.Id, Ct));
        Assert.NotNull(await PlayableAsync(video)); // what players have had is there again

        var again = await _store.ClaimAsync();
        await Outcomes.FailAsync(again, new(FailureCategory.Media, "no good", null, IsPermanent: true), Ct);
        Assert.True(await letters.DeleteAsync(Assert.Single(await letters.ListAsync(null, null, 10, Ct)).Id, Ct));
        Assert.Equal((VideoState.Failed, false), await EarlyAsync());

        async Task<(VideoState, bool)> EarlyAsync()
        {
            var row = (await Videos.EarlyAsync(video, EarlyPosition.Nothing, Ct))!;
            return (row.State, row.IsPlayable);
        }
    }

    [Fact]
    public async Task A_failed_video_that_is_deleted_leaves_nothing_even_if_a_task_was_still_running()
    {
        var (video, opening, sound) = await BeginAsync();
        await Outcomes.PublishAsync(sound, Segment(sound, "audio", await _store.PutAsync(sound, "audio/0.m4s")), Ct);
        await Outcomes.FailAsync(sound, new(FailureCategory.Media, "no good", null, IsPermanent: true), Ct);
        Assert.Equal(1, await RowsAsync());
        Assert.Equal(TransitionOutcome.Moved, await Videos.DeleteAsync(video, Ct));
        await Outcomes.CompletePartAsync(opening, "{}", Segment(opening, "360p"), Ct);
        Assert.Equal(0, await RowsAsync());
        Assert.Empty(await SweptAsync(video));
    }

    /// <summary>Caches can have segments of the first attempt, and an address always has the same bytes.</summary>
    [Fact]
    public async Task A_restored_video_gets_other_addresses_than_those_that_were_played_early()
    {
        var (video, opening, _) = await BeginAsync();
        Assert.Equal(1, opening.Version);
        Assert.Equal(TransitionOutcome.Moved, await Videos.DeleteAsync(video, TimeSpan.FromHours(1), Ct));
        Assert.Equal(TransitionOutcome.Moved, await Videos.RestoreAsync(video, Ct));
        Assert.Equal(2, (await _store.ClaimAsync()).Version);
    }

    [Fact]
    public async Task The_address_of_a_private_video_contains_the_token_with_which_it_was_requested()
    {
        var (video, opening, sound) = await BeginAsync();
        await Outcomes.PublishAsync(sound, Segment(sound, "audio"), Ct);
        await Outcomes.CompletePartAsync(opening, "{}", Segment(opening, "360p"), Ct);
        await _owner.SendAsync(HttpMethod.Patch, $"/api/v1/videos/{video}", new { visibility = "private" }, 200, Ct);
        var issued = await _owner.SendAsync(HttpMethod.Post, $"/api/v1/videos/{video}/playback-tokens", new { }, 201, Ct);
        var query = $"?token={issued.GetProperty("token").GetString()}";
        foreach (var path in (string[])[$"/video/{video}/status", $"/api/v1/public/videos/{video}"])
        {
            using var answer = await _host.Http.GetAsync(path + query, Ct);
            var playable = (await answer.JsonAsync()).GetProperty("playable").GetString();
            Assert.EndsWith($"/stream/{video}/manifest{query}&early=1", playable, StringComparison.Ordinal);
        }
    }

    /// <summary>Uploads and plans a video, and claims its first two tasks.</summary>
    private async Task<(Guid Video, ClaimedTask Opening, ClaimedTask Sound)> BeginAsync()
    {
        var video = await _store.UploadedAsync(_owner.Id);
        PlannedWork work = new([1, 1], 1, Probe: Probe) { AudioOrdinals = [3] };
        await Outcomes.CompletePlanAsync(await _store.ClaimAsync(), "{}", work, Ct);
        var (opening, sound) = (await _store.ClaimAsync(), await _store.ClaimAsync());
        Assert.Equal((TaskKind.Chunk, TaskKind.Audio), (opening.Kind, sound.Kind));
        return (video, opening, sound);
    }

    /// <summary>The first segment of a track.</summary>
    private static EarlySegments Segment(ClaimedTask task, string track, string? key = null)
    {
        StoredObject stored = new(key ?? ObjectKeys.Output(task.VideoId, task.Version, task.LeaseToken, track), 1000, "00", "video/mp4");
        Catalogue part = new()
        {
            Version = task.Version,
            DurationSeconds = 60,
            Video = [],
            Audio = [],
        };
        return new(
            0,
            track == "audio"
                ? part with
                {
                    Audio =
                    [
                        new()
                        {
                            Name = track,
                            Codecs = "mp4a.40.2",
                            Timescale = 48_000,
                            PeakBandwidth = 1,
                            AverageBandwidth = 1,
                            Init = stored,
                            Segments = [new(stored, 0, 288_000, 281, 0)],
                            Language = "und",
                            Label = "Audio 1",
                            Channels = 2,
                            IsDefault = true,
                        },
                    ],
                }
                : part with
                {
                    Video =
                    [
                        new()
                        {
                            Name = track,
                            Codecs = "avc1.64001f",
                            Timescale = 90_000,
                            PeakBandwidth = 1,
                            AverageBandwidth = 1,
                            Init = stored,
                            Segments = [new(stored, 0, 540_000, 150, 10)],
                            Width = 640,
                            Height = 360,
                            FrameRate = 25,
                        },
                    ],
                }
        );
    }

    /// <summary>Returns the path of the address at which the video can be played early, which both routes must name, or null.</summary>
    private async Task<string?> PlayableAsync(Guid video, string field = "playable")
    {
        var addresses = new[] { $"/video/{video}/status", $"/api/v1/videos/{video}" }.Select(async path =>
            (await _owner.GetAsync(path, Ct)).TryGetProperty(field, out var address) ? address.GetString() : null
        );
        var playable = Assert.Single((await Task.WhenAll(addresses)).Distinct());
        return playable is null ? null : new Uri(playable).PathAndQuery;
    }

    private Task<long> RowsAsync() => _store.ScalarAsync<long>("select count(*) from early_segments");

    /// <summary>Runs object cleanup, and returns what it has left.</summary>
    private async Task<List<string>> SweptAsync(Guid video)
    {
        await _store.ExecuteAsync("update sweeps set due = due - interval '1 minute' where due < now() + interval '1 minute'");
        await _store.Get<ObjectCleanup>().PassAsync(Ct);
        return await _store.Get<ObjectStore>().ListAsync(ObjectKeys.Video(video), Ct).Select(entry => entry.Key).ToListAsync(Ct);
    }
}
