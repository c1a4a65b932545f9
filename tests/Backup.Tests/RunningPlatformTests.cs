using System.Net.Http.Json;

namespace Backup.Tests;

/// <summary>Backups of a platform that is at work, restored into another one that is running.</summary>
public sealed class RunningPlatformTests(Servers servers)
{
    [Fact]
    [Trait("Category", "Thorough")]
    public async Task An_unfinished_upload_goes_on_under_its_address_from_the_beginning()
    {
        await using var source = await TestPlatform.StartAsync(servers);
        await using var target = await TestPlatform.StartAsync(servers);
        var file = SessionClient.Random((5 << 20) + 1000);
        var uploads = await source.StartUploadsAsync();
        using var account = await AccountAsync(uploads);
        var parts = await account.OpenAsync(file.Length);
        await account.PartAsync(parts, 1, file);
        var tus = await account.CreateAsync(file.Length);
        using (var sent = await account.PatchAsync(tus, 0, file[..2000]))
        {
            Assert.Equal(204, (int)sent.StatusCode);
        }

        var recording = await DeferredUpload.CreateAsync(account, DeferredUpload.Recording);
        await recording.SendAsync(file[..100]);
        await recording.SendAsync(file[100..200]);
        await source.SucceedAsync("backup", source.Folder("backup"));
        await target.SucceedAsync("restore", source.Folder("backup"));
        using var moved = account.At(await target.StartUploadsAsync());
        Assert.Equal((0, 0), (await moved.OffsetAsync(tus), await moved.OffsetAsync(recording.Path)));
        (await moved.PatchAsync(recording.Path, 0, file[..50])).EnsureSuccessStatusCode().Dispose();
        (await moved.PatchAsync(recording.Path, 50, file[50..150], ("Upload-Length", "150"))).EnsureSuccessStatusCode().Dispose();
        await target.Store.SourceIsAsync(recording.Video, file[..150]);
        using (var sent = await moved.PatchAsync(tus, 0, file))
        {
            Assert.Equal(204, (int)sent.StatusCode);
        }

        using (var early = await moved.CompleteAsync(parts))
        {
            await early.ProblemAsync(409, "upload-incomplete");
        }

        await moved.PartAsync(parts, 1, file);
        await moved.PartAsync(parts, 2, file);
        using var completed = await moved.CompleteAsync(parts);
        Assert.True(completed.IsSuccessStatusCode, await completed.Content.ReadAsStringAsync(Ct));
        await target.Store.SourceIsAsync((await completed.JsonAsync()).GetProperty("id").GetGuid(), file);
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task A_restore_revives_no_link_and_has_the_usage_measured_again()
    {
        await using var platform = await TestPlatform.StartAsync(servers);
        await using var target = await TestPlatform.StartAsync(servers);
        await platform.ReadyAsync();
        await platform.Store.ExecuteAsync("update video_usage set due = now() + interval '30 days'");
        await platform.Store.ExecuteAsync(
            """
            insert into account_links (id, kind, email, role, expires_at)
            values (gen_random_uuid(), 'invitation', 'a@example.com', 'admin', now() + interval '1 day')
            """
        );

        await platform.SucceedAsync("backup", platform.Folder("backup"));
        await target.SucceedAsync("restore", platform.Folder("backup"));

        target.Store.Database.Source.Clear(); // its connections were to the replaced database
        Assert.Equal(0, await target.Store.ScalarAsync<long>("select count(*) from account_links"));
        Assert.Equal(1, await target.Store.ScalarAsync<long>("select count(*) from video_usage where due <= now()"));
    }

    private static async Task<SessionClient> AccountAsync(Uri uploads)
    {
        using HttpClient client = new() { BaseAddress = uploads };
        using var registered = await client.PostAsJsonAsync(
            "/api/v1/auth/register",
            new { email = $"{Guid.NewGuid():N}@example.com", password = "correct horse battery staple" },
            Ct
        );
        var account = await registered.JsonAsync();
        return new(uploads, account.GetProperty("api_key").GetString()!, account.GetProperty("id").GetGuid());
    }
}
