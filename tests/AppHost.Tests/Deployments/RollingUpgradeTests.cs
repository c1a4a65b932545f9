using System.Net;
using AppHost.Tests.Releases;
using VideoPlatform.Data;

namespace AppHost.Tests.Deployments;

/// <summary>
/// Starts the previous version, and replaces its services one by one with this build's, on the same database and broker. Clients upload,
/// broadcast and play meanwhile. <c>UPGRADE_FROM=COMMIT ./test --soak RollingUpgrade</c> begins with another version.
/// </summary>
public sealed class RollingUpgradeTests
{
    [Fact]
    [Trait("Category", "Soak")]
    public async Task Services_are_replaced_one_by_one_and_back_again_and_nothing_is_lost()
    {
        using var previous = await PreviousVersion.BuildAsync();
        await using var receiver = await WebhookReceiver.StartAsync(Ct);
        await using WaitingWork waiting = new();
        await using OlderPlatform platform = new(previous, waiting.Settings);
        using var account = await platform.RegisterAsync(receiver);
        await waiting.BeginAsync(platform);
        using var broadcast = await Broadcast.StartAsync(account, platform.Endpoints["ingest"]);
        await using Traffic traffic = new(account, await Smoke.ClipAsync(), broadcast);
        await traffic.GoesOnAsync();

        await using var migrations = platform.StartMigrations();
        await migrations.ExitedAsync().WaitAsync(Smoke.Within, Ct);
        Assert.True(migrations.ExitCode == 0, migrations.Output);
        await traffic.GoesOnAsync();
        foreach (var service in OlderPlatform.Order)
        {
            await platform.Services.UpgradeAsync(service);
            await traffic.GoesOnAsync();
        }

        await waiting.ArrivesAsync(platform);
        foreach (var service in Enumerable.Reverse(OlderPlatform.Order))
        {
            await platform.Services.DowngradeAsync(service);
            await traffic.GoesOnAsync();
        }

        await traffic.FinishAsync();
        await platform.CheckAsync(account, receiver, traffic.Acknowledged);
    }

    [Fact]
    [Trait("Category", "Soak")]
    public async Task A_guarded_feature_waits_for_release_1_0_0_which_afterwards_serves_only_from_the_backup()
    {
        using var release = await PreviousVersion.BuildAsync("c18646c0");
        await using var receiver = await WebhookReceiver.StartAsync(Ct);
        await using OlderPlatform platform = new(release, StoredSchool.AdminSettings);
        using var account = await platform.RegisterAsync(receiver);
        using var admin = await UnusualAccounts.SignInAsync(account.Http.BaseAddress!, "admin@school.example");
        var group = (await admin.PostForJsonAsync("/api/v1/groups", new { name = "7b" })).GetProperty("id");
        var video = await account.UploadAsync(new ByteArrayContent(await Smoke.ClipAsync()));
        await account.PlayAsync(video, Smoke.Within);
        await platform.RunToolAsync("backup");
        var olderMigrations = $"{release.ProgramOf("VideoPlatform.Migrations")}.dll";
        var services = Array.FindAll(OlderPlatform.Order, each => !each.Project.StartsWith("Storage", StringComparison.Ordinal));
        var replica = ("Streaming.Api", "streaming-api-1");

        // Its migrations still run on the new schema, and one of its services is enough to keep the feature off.
        Assert.Null(await MigrateAsync(null));
        Assert.Null(await MigrateAsync(olderMigrations));
        Assert.Null(await MigrateAsync(null));
        await platform.Services.UpgradeAsync([.. services.Except([replica])]);
        await (await InviteAsync()).ProblemAsync(409, "upgrade-unfinished");
        Assert.Equal(0, await platform.Database.ScalarAsync<long>("select count(*) from offers", [], Ct));
        await platform.Services.UpgradeAsync(replica);
        (await InviteAsync()).EnsureSuccessStatusCode();
        await account.PlayAsync(await account.UploadAsync(new ByteArrayContent(await Smoke.ClipAsync())), Smoke.Within);

        Assert.Contains("restore the backup", await MigrateAsync(olderMigrations), StringComparison.Ordinal);
        foreach (var service in services.Where(each => each.Project != "Streaming.Api").DistinctBy(each => each.Project))
        {
            await using var older = platform.Services.StartPrevious(service);
            await older.ExitedAsync().WaitAsync(Smoke.Within, Ct);
            Assert.Contains("restore the backup", older.Output, StringComparison.Ordinal);
        }

        await platform.Services.DowngradeAsync(replica);
        using var viewer = LocalClient.Create(new(platform.Endpoints["streaming-api-1"]));
        using var refused = await viewer.GetAsync($"/stream/{video}/manifest", Ct);
        Assert.Equal(HttpStatusCode.InternalServerError, refused.StatusCode);

        Assert.Contains("The platform is restored", await platform.RunToolAsync("restore", "--replace"), StringComparison.Ordinal);
        await platform.Services.DowngradeAsync([.. services.Except([replica])]);
        Assert.NotEmpty((await account.PlayAsync(video, Smoke.Within)).Video);

        Task<HttpResponseMessage> InviteAsync() =>
            admin.PostAsync($"/api/v1/groups/{group}/members?account_role=viewer", new StringContent("pupil@school.example"), Ct);

        // Returns the output of a failure.
        async Task<string?> MigrateAsync(string? program)
        {
            await using var migrations = platform.StartMigrations(program);
            await migrations.ExitedAsync().WaitAsync(Smoke.Within, Ct);
            return migrations.ExitCode == 0 ? null : migrations.Output;
        }
    }
}
