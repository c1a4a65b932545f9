using System.Net;
using Microsoft.Extensions.Hosting;
using VideoPlatform.Client;
using VideoPlatform.Management.Moderation;
using VideoPlatform.Management.Recordings;

namespace Lifecycle.Tests.Recordings;

public sealed partial class RecordingTests
{
    [Fact]
    public async Task The_owner_of_an_abandoned_recording_gets_a_notice_and_one_mail()
    {
        await (await RecordAsync([1])).EndAsync();
        var recording = await RecordAsync([1, 2]);
        await recording.AbandonAsync(Store);
        await using MailServer mail = new();
        await using var host = await ApiHost.StartAsync(Store, [.. mail.Settings, ("Accounts:PublicUrl", "https://video.example")]);
        var mailer = host.Get<IEnumerable<IHostedService>>().OfType<RecordingMailer>().Single();
        var email = await Store.ScalarAsync<string>("select email from users where id = $1", Client.UserId);

        await Poll.UntilAsync(
            async () =>
            {
                await mailer.PassAsync(Ct);
                return await Store.ScalarAsync<long>("select count(mail_due) from upload_sessions where owner_id = $1", Client.UserId);
            },
            unsent => unsent == 0,
            Within,
            "the mail"
        );

        Assert.Equal($"https://video.example/videos/{recording.Video}", Assert.Single(mail.Accepted, each => each.Recipient == email).Link);
        using var stranger = await First.AccountAsync(Ct);
        VideoPlatformClient other = new(First.Http.BaseAddress!, stranger.ApiKey);
        Assert.Empty(await other.ListInterruptedRecordingsAsync(Ct));
        await other.DismissInterruptedRecordingsAsync(Ct);
        Assert.Equal(recording.Video, Assert.Single(await Api.ListInterruptedRecordingsAsync(Ct)).VideoId);
        await Api.DismissInterruptedRecordingsAsync(Ct);
        Assert.Empty(await Api.ListInterruptedRecordingsAsync(Ct));
    }

    [Fact]
    public async Task A_deleted_account_s_recording_is_removed()
    {
        var recording = await RecordAsync([1, 2]);
        using var admin = First.Client((await First.AdminAsync(Ct)).Token);
        (await admin.DeleteAsync($"/api/v1/users/{Client.UserId}", Ct)).EnsureSuccessStatusCode();

        const string Left = """
            select (select count(*) from users where id = $1) + (select count(*) from videos where id = $2 and state <> 'DELETED')
            """;
        await Poll.UntilAsync(
            () => Store.ScalarAsync<long>(Left, Client.UserId, recording.Video),
            left => left == 0,
            Within,
            "the removal"
        );
    }

    [Fact]
    public async Task The_recording_of_a_teacher_who_leaves_is_kept_with_their_other_videos()
    {
        var recording = await RecordAsync([0, 2]);
        using var admin = First.Client((await First.AdminAsync(Ct)).Token);
        (await admin.DeleteAsync($"/api/v1/users/{Client.UserId}?keep_content=true", Ct)).EnsureSuccessStatusCode();

        const string State = "select state from videos where id = $1";
        await Poll.UntilAsync(() => Store.ScalarAsync<string>(State, recording.Video), state => state == "UPLOADED", Within, "the video");
        await Store.SourceIsAsync(recording.Video, [0, 2]);
    }

    [Fact]
    public async Task After_a_transfer_the_former_owner_keeps_an_open_recording_and_cannot_discard_the_videos()
    {
        var (open, ended) = (await RecordAsync([0, 1]), await RecordAsync([0, 2]));
        await ended.EndAsync();
        var next = await DeferredUpload.CreateAsync(Client, ended.Continued);
        using var heir = await First.AccountAsync(Ct);
        await First.Get<VideoTransfers>().MoveBatchAsync(Client.UserId, heir.UserId, Ct);

        Assert.Equal((HttpStatusCode.NotFound, HttpStatusCode.NoContent), (await ended.DeleteAsync(), await next.DeleteAsync()));

        const string State = "select state from videos where id = $1 and owner_id = $2";
        Assert.Equal("UPLOADED", await Store.ScalarAsync<string>(State, ended.Video, heir.UserId));
        await open.EndAsync(3);
        Assert.Equal("UPLOADED", await Store.ScalarAsync<string>(State, open.Video, Client.UserId));
    }

    [Fact]
    public async Task Recordings_wait_until_no_service_of_1_0_0_runs()
    {
        await Store.ExecuteAsync("delete from used_features");
        await using (var older = await Store.Database.Source.OpenConnectionAsync(Ct))
        {
            await using Npgsql.NpgsqlCommand name = new("set application_name = 'videoplatform/Upload.Api'", older);
            await name.ExecuteNonQueryAsync(Ct);
            await (await DeferredUpload.PostAsync(Client, DeferredUpload.Recording)).ProblemAsync(409, "upgrade-unfinished");
            await (await DeferredUpload.PostAsync(Client, "filename")).ProblemAsync(409, "upgrade-unfinished");
            name.CommandText = "reset application_name";
            await name.ExecuteNonQueryAsync(Ct);
        }

        Assert.Equal(0, await Store.ScalarAsync<long>("select count(*) from videos where owner_id = $1", Client.UserId));
        await RecordAsync([1]);
        Assert.Equal(5, await Store.ScalarAsync<int>("select max(format) from used_features"));
    }
}
