using System.Net;
using System.Net.Http.Json;
using Testing.Media;
using VideoPlatform.Data;

namespace AppHost.Tests.Deployments;

/// <summary>Upgrades a running release to format 4 as deploy/replace and the chart do, and goes back as the guide says.</summary>
[Trait("Category", "Soak")]
public sealed class StoppingUpgradeTests
{
    [Theory]
    [InlineData("09ba5978")]
    [InlineData("b0c00146")]
    public async Task Jobs_survive_and_older_services_serve_again_only_from_the_backup(string commit)
    {
        using var release = await PreviousVersion.BuildAsync(commit);
        await using var receiver = await WebhookReceiver.StartAsync(Ct);
        await using OlderPlatform platform = new(release);
        using var account = await platform.RegisterAsync(receiver);
        var clip = await File.ReadAllBytesAsync(await Sources.GetAsync("25", "640x360"), Ct);
        var first = await account.UploadAsync(new ByteArrayContent(await Smoke.ClipAsync()));
        await account.PlayAsync(first, Smoke.Within);
        await platform.RunToolAsync("backup");

        await using var migrations = platform.StartMigrations();
        await Poll.UntilAsync(
            () => migrations.Output,
            text => text.Contains("Stop these services", StringComparison.Ordinal),
            Smoke.Within,
            "the wait"
        );
        Guid[] videos = [first, .. await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => account.UploadAsync(new ByteArrayContent(clip))))];
        const string AreBusy = "select bool_or(state = 'leased') and bool_or(state = 'runnable') from tasks where kind = 'chunk'";
        await Poll.UntilAsync(() => platform.Database.ScalarAsync<bool>(AreBusy, [], Ct), Smoke.Within, "running and queued chunks");
        Assert.False(migrations.HasExited, migrations.Output);

        var services = Array.FindAll(OlderPlatform.Order, each => !each.Project.StartsWith("Storage", StringComparison.Ordinal));
        await platform.Services.UpgradeAsync(services);
        await migrations.ExitedAsync();
        Assert.True(migrations.ExitCode == 0, migrations.Output);
        foreach (var video in videos)
        {
            Assert.NotEmpty((await account.PlayAsync(video, Smoke.Within)).Video);
        }

        await platform.CheckAsync(account, receiver, videos);

        using var changed = await account.Http.PatchAsJsonAsync($"/api/v1/videos/{first}", new { visibility = "internal" }, Ct);
        changed.EnsureSuccessStatusCode();
        await using var older = platform.StartMigrations($"{release.ProgramOf("VideoPlatform.Migrations")}.dll");
        await older.ExitedAsync();
        Assert.NotEqual(0, older.ExitCode);
        Assert.Contains("restore the backup", older.Output, StringComparison.Ordinal);
        var replica = ("Streaming.Api", "streaming-api-1");
        await platform.Services.DowngradeAsync(replica);
        using var viewer = LocalClient.Create(new(platform.Endpoints["streaming-api-1"]));
        using var refused = await viewer.GetAsync($"/stream/{first}/manifest", Ct);
        Assert.Equal(HttpStatusCode.InternalServerError, refused.StatusCode);

        Assert.Contains("The platform is restored", await platform.RunToolAsync("restore", "--replace"), StringComparison.Ordinal);
        await platform.Services.DowngradeAsync([.. services.Except([replica])]);
        Assert.NotEmpty((await account.PlayAsync(first, Smoke.Within)).Video);
        Assert.NotEmpty(
            (await account.PlayAsync(await account.UploadAsync(new ByteArrayContent(await Smoke.ClipAsync())), Smoke.Within)).Video
        );
    }
}
