using Lifecycle.Store.Archiving;
using Lifecycle.Tests.Access;
using Microsoft.Extensions.Hosting;
using VideoPlatform.Management.Retention;

namespace Lifecycle.Tests.Retention;

public sealed partial class SchoolYearTests
{
    [Fact]
    public async Task The_rules_warn_30_days_before_they_archive_and_delete_and_spare_what_is_used_kept_or_held()
    {
        var (used, kept, held) = (await LectureAsync(_teacher), await LectureAsync(_teacher), await LectureAsync(_teacher));
        await _admin.Client.PlaceHoldAsync(held, "Appeal", new(2030, 1, 1), Ct);
        await PassAsync(400);
        Assert.Empty(await WarnedAsync());
        var preview = await _admin.Client.PreviewRetentionAsync(12, 24, Ct);
        Assert.Equal((3, 0), (preview.ArchiveVideos, preview.TrashVideos));
        Assert.Equal(30, (await _admin.Client.PreviewRetentionAsync(0, 12, Ct)).TrashBytes);
        await _admin.Http.ExpectAsync("PATCH retention", new { archive_months = 12, trash_months = 12 }, "400 invalid-field");

        await _admin.Client.UpdateRetentionAsync(new(TrashDays: 1, ArchiveMonths: 12, TrashMonths: 24), Ct);
        await PassAsync(0);
        Assert.Equal([_lecture, used, kept], await WarnedAsync());
        Assert.Equal(3, await _admin.Client.ListRetentionWarningsAsync(Ct).CountAsync(Ct)); // this site sends no mail
        await PassAsync(29);
        await _teacher.Client.DownloadSourceAsync(used, Stream.Null, ct: Ct);
        await _teacher.Client.KeepVideoAsync(kept, Ct);
        Assert.Equal([_lecture], await WarnedAsync());
        await WorkAsync();
        Assert.Empty(await ArchivedAsync());

        await PassAsync(1);
        await WorkAsync();
        Assert.Equal([_lecture], await ArchivedAsync());
        Assert.True(await CanWatchAsync(_pupil, _lecture));

        await PassAsync(310);
        await PassAsync(29);
        Assert.True(await CanWatchAsync(_pupil, _lecture));
        await PassAsync(1);
        var entry = await _teacher.Client.ListTrashAsync(ct: Ct).SingleAsync(Ct);
        Assert.Equal(($"{_lecture}", 30), (entry.Id, (entry.Until - entry.DeletedAt).Days));
        await _teacher.Client.RestoreFromTrashAsync(entry.Id, Ct);
        await PassAsync(0);
        Assert.DoesNotContain(_lecture, await WarnedAsync());

        async Task<Guid[]> WarnedAsync() =>
            await _teacher.Client.ListRetentionWarningsAsync(Ct).Select(each => each.VideoId).Reverse().ToArrayAsync(Ct);
    }

    [Fact]
    public async Task An_owner_gets_one_mail_and_the_admins_get_that_of_a_suspended_owner()
    {
        var (absent, _) = (await PersonAsync(), await LectureAsync(_teacher));
        var orphan = await LectureAsync(absent);
        await _admin.Client.UpdateUserAsync(absent.Id, disabled: true, ct: Ct);
        await _admin.Client.UpdateRetentionAsync(new(TrashMonths: 12), Ct);
        await using MailServer mail = new();
        await using var host = await ApiHost.StartAsync(_store, [.. mail.Settings, ("Accounts:PublicUrl", "https://video.example")]);
        await _store.ExecuteAsync(
            "with aged as (update videos set created_at = '2001-01-01') update site set counts_use_since = '2001-01-01'"
        );
        await host.Get<RetentionRules>().PassAsync(Ct);

        await _store.ExecuteAsync("update retention_warnings set mail_due = now()");
        await Poll.UntilAsync(UnsentAsync, count => count == 0, Timely.Within(10), "the mails");

        var warnings = mail.Accepted.Where(each => each.Link == "https://video.example/unused").Select(each => each.Recipient);
        Assert.Equal(new[] { ApiHost.AdminEmail, _teacher.Email }.Order(StringComparer.Ordinal), warnings.Order(StringComparer.Ordinal));
        Assert.Equal(orphan, (await _admin.Client.ListRetentionWarningsAsync(Ct).SingleAsync(Ct)).VideoId);

        async Task<long> UnsentAsync()
        {
            await host.Get<IEnumerable<IHostedService>>().OfType<RetentionMailer>().Single().PassAsync(Ct);
            return await _store.ScalarAsync<long>("select count(*) from retention_warnings where mail_due is not null");
        }
    }

    [Fact]
    public async Task Playing_ends_an_archiving_also_with_a_full_quota()
    {
        await _teacher.Client.ArchiveVideoAsync(_lecture, Ct);
        await WorkAsync();
        await _teacher.Http.ExpectAsync($"POST videos/{_lecture}/optimization", null, "409 edit-conflict");
        await _admin.Client.SetStorageQuotaAsync(_teacher.Id, 1, Ct);

        await PlayAsync(_lecture, isPlayed: false);
        Assert.Equal([_lecture], await ArchivedAsync());
        await PlayAsync(_lecture, isPlayed: true);

        Assert.True(await _teacher.Client.GetVideoAsync(_lecture, Ct) is { Status: "ready", Version: 3, IsArchived: null });
    }

    [Fact]
    public async Task The_end_of_an_archiving_outlasts_a_trim_and_leaves_a_paused_edit_waiting()
    {
        await _teacher.Client.ArchiveVideoAsync(_lecture, Ct);
        await WorkAsync();
        await _teacher.Client.UnarchiveVideoAsync(_lecture, Ct);
        await _teacher.Http.ExpectAsync($"PUT videos/{_lecture}/trim", new { start = 1 }, "202");
        var trim = await _store.ScalarAsync<Guid>("select id from jobs where video_id = $1 and edit = 'trim'", _lecture);
        await _teacher.Client.PauseJobAsync(trim, Ct);

        await PlayAsync(_lecture, isPlayed: false);

        Assert.Empty(await ArchivedAsync());
        Assert.Equal("paused", await _store.ScalarAsync<string>("select state from jobs where id = $1", trim));
    }

    [Theory]
    [InlineData("Mozilla/5.0 (compatible; Googlebot/2.1; +http://www.google.com/bot.html)", true)]
    [InlineData("facebookexternalhit/1.1", true)]
    [InlineData("Slackbot-LinkExpanding 1.0", true)]
    [InlineData("WhatsApp/2.23.20.0", true)]
    [InlineData("Mozilla/5.0 (Linux; Android 11; CUBOT X50) Chrome/120.0 Mobile", false)]
    [InlineData("VLC/3.0.20 LibVLC/3.0.20", false)]
    [InlineData(null, false)]
    public void Crawlers_and_link_previews_are_no_viewers(string? userAgent, bool isCrawler) =>
        Assert.Equal(isCrawler, VideoUses.IsCrawler(userAgent));

    [Fact]
    public async Task A_hold_keeps_the_file_through_a_replacement_and_a_deletion_until_it_ends()
    {
        await _admin.Client.PlaceHoldAsync(_lecture, "Appeal", new(2020, 1, 1), Ct);
        await ReplaceAsync(_teacher, _lecture);
        await _teacher.Client.DeleteVideoAsync(_lecture, Ct);
        await _teacher.Http.ExpectAsync($"DELETE trash/{_lecture}", null, "409 on-hold");
        await PassAsync(400);

        Assert.False(await CanWatchAsync(_pupil, _lecture));
        Assert.Equal(["new.mp4", "cells.mp4"], (await _admin.Client.GetHoldAsync(_lecture, Ct)).Files);
        Assert.Equal(1, (await _admin.Http.ExpectAsync("GET holds?due=true", null, "200")).GetProperty("holds").GetArrayLength());
        using MemoryStream file = new();
        await _admin.Client.DownloadHeldFileAsync(_lecture, 1, file, Ct);
        Assert.Equal(new byte[10], file.ToArray());

        await _admin.Client.ReleaseHoldAsync(_lecture, Ct);
        await PassAsync(0);
        Assert.False(await HasFileAsync(_lecture));
    }

    private Task<List<Guid>> ArchivedAsync() => _store.QueryAsync("select id from videos where is_archived", row => row.GetGuid(0));

    private async Task PlayAsync(Guid video, bool isPlayed)
    {
        await _host.Get<VideoUses>().NoteAsync(video, isPlayed, Ct);
        await _host.Get<ArchiveJobs>().WakeAsync(Ct);
        await WorkAsync();
    }
}
