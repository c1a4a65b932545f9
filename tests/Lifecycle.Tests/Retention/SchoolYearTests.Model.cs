using Lifecycle.Store.Database;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Tasks;
using Lifecycle.Tests.Access;
using Lifecycle.Tests.Groups;

namespace Lifecycle.Tests.Retention;

public sealed partial class SchoolYearTests
{
    /// <summary>The model knows only what people did and what was announced to them. It does not repeat the rules.</summary>
    [Fact]
    [Trait("Category", "Thorough")]
    public async Task In_three_years_nothing_is_lost_before_its_announced_day_and_no_one_gains_access()
    {
        var (random, today, outsider) = (RunOrder.NewRandom(), 0, await PersonAsync());
        var (owner, successor) = (_teacher, await PersonAsync());
        var (isMember, hasCourse, hasClass) = (true, true, true);
        List<ModelVideo> videos = [new(_lecture)];
        List<string> history = [];
        await _admin.Client.UpdateRetentionAsync(new(ArchiveMonths: 4, TrashMonths: 9), Ct);
        for (; today < 3 * 365; await CheckAsync())
        {
            var (step, video) = (random.Next(14), videos[random.Next(videos.Count)]);
            history.Add($"day {today}: step {step} for {video.Id}");
            await StepAsync(step, video);
            var days = random.Next(1, Amount.Of(usual: 40, full: 8));
            today += days;
            await PassAsync(days);
            await (random.Next(4) == 0 ? KillWorkerAsync() : Task.CompletedTask);
            await WorkAsync();
        }

        async Task StepAsync(int step, ModelVideo video)
        {
            var isThere = video.TrashedUntil is null;
            switch (step)
            {
                case 0 or 1 when hasCourse:
                    videos.Add(new(await LectureAsync(owner)) { UsedOn = today });
                    await owner.Http.ExpectAsync($"POST playlists/{_course}/videos", new { video_ids = new[] { videos[^1].Id } }, "200");
                    break;
                case 2 when isThere:
                    await PlayAsync(video.Id, isPlayed: true);
                    (video.UsedOn, video.WarnedFor) = (today, null);
                    break;
                case 3 when isThere:
                    await ReplaceAsync(owner, video.Id);
                    break;
                case 4 when isThere:
                    await owner.Client.DeleteVideoAsync(video.Id, Ct);
                    video.TrashedUntil = today + 30;
                    break;
                case 5 or 6 when !isThere && (today < video.TrashedUntil || video.HeldKeys is not null):
                    await owner.Client.RestoreFromTrashAsync($"{video.Id}", Ct);
                    (video.TrashedUntil, video.UsedOn, video.WarnedFor) = (null, today, null);
                    break;
                case 7 when video.HeldKeys is null && (isThere || today < video.TrashedUntil):
                    await _admin.Client.PlaceHoldAsync(video.Id, "Appeal", new(2030, 1, 1), Ct);
                    (video.HeldKeys, video.WarnedFor) = ([], null);
                    break;
                case 8 when video.HeldKeys is not null:
                    await _admin.Client.ReleaseHoldAsync(video.Id, Ct);
                    video.HeldKeys = null;
                    break;
                case 9:
                    await _admin.Client.TransferVideosAsync(owner.Id, successor.Email, Ct);
                    (owner, successor) = (successor, owner);
                    videos.ForEach(each => each.WarnedFor = null);
                    break;
                case 10:
                    hasCourse = await ToggleAsync(owner, "playlists", _course, hasCourse);
                    break;
                case 11:
                    hasClass = await ToggleAsync(_admin, "groups", _class.Id, hasClass);
                    break;
                case 12 when hasClass:
                    await _admin.Http.ExpectAsync(
                        $"{(isMember ? "DELETE" : "PUT")} {_class.Path}/members/{_pupil.Id}",
                        new { role = "member" },
                        "204"
                    );
                    isMember = !isMember;
                    break;
                case 13:
                    await using (var connection = await _store.Database.Source.OpenConnectionAsync(Ct))
                    {
                        await connection.RaiseAsync(TableEvent.Restore, [], Ct); // what follows the restoration of a backup
                    }

                    videos.ForEach(each => each.WarnedFor = null);
                    break;
            }
        }

        // Courses and classes stay in the trash beyond the next step, or the years would soon be empty.
        async Task<bool> ToggleAsync(Person by, string kind, Guid id, bool exists)
        {
            await by.Http.ExpectAsync(exists ? $"DELETE {kind}/{id}" : $"POST trash/{id}/restore", null, "204");
            await _store.ExecuteAsync("update trash set until = now() + interval '4 years'");
            return !exists;
        }

        async Task CheckAsync()
        {
            var warnings = await owner
                .Client.ListRetentionWarningsAsync(Ct)
                .ToDictionaryAsync(each => each.VideoId, each => each.TrashOn, cancellationToken: Ct);
            var now = await _store.ScalarAsync<int>("select current_date - date '0001-01-01'");
            foreach (var video in videos)
            {
                var (isThere, key) = (
                    await _store.QueryAsync(
                        "select state <> 'DELETED', source_key from videos where id = $1",
                        row => (row.GetBoolean(0), row.GetValue(1) as string ?? Contracts.Storage.ObjectKeys.Source(video.Id)),
                        video.Id
                    )
                )[0];
                if (!isThere && video.TrashedUntil is null)
                {
                    Check(today >= video.WarnedFor && today - video.UsedOn >= 9 * 28 && video.HeldKeys is null, "was deleted too early");
                    video.TrashedUntil = today + 30;
                }

                if (
                    warnings.GetValueOrDefault(video.Id) is { } day
                    && day.DayNumber - now + today is var announced
                    && announced != video.WarnedFor
                )
                {
                    Check(announced >= today + 30, "had too short a notice");
                    video.WarnedFor = announced;
                }

                video.HeldKeys?.Add(key);
                foreach (var needed in video.HeldKeys ?? (isThere || today < video.TrashedUntil ? [key] : []))
                {
                    Check(await _store.Get<ObjectStore>().SizeAsync(needed, Ct) is not null, "has lost a file");
                }

                Check(await CanWatchAsync(_pupil, video.Id) == (isThere && isMember && hasClass && hasCourse), "has the wrong audience");
                Check(!await CanWatchAsync(outsider, video.Id) && !await CanWatchAsync(successor, video.Id), "is open to a stranger");

                void Check(bool holds, string fault) =>
                    Assert.True(holds, $"{video.Id} {fault} on day {today}:\n{string.Join('\n', history)}");
            }
        }
    }

    private async Task KillWorkerAsync()
    {
        await _store.Get<TaskQueue>().ClaimAsync("worker-1", _room, Ct);
        await _store.ExecuteAsync("update tasks set lease_until = now() - interval '1 s' where state = 'leased'");
        await _store.Get<StalledWorkRecovery>().PassAsync(Ct);
    }

    private sealed class ModelVideo(Guid id)
    {
        public Guid Id => id;

        public int UsedOn { get; set; }

        public int? WarnedFor { get; set; }

        public int? TrashedUntil { get; set; }

        /// <summary>The files that it has had during its hold. Null without one.</summary>
        public HashSet<string>? HeldKeys { get; set; }
    }
}
