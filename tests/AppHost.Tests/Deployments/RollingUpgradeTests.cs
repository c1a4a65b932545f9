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
        await using OlderPlatform platform = new(previous);
        using var account = await platform.RegisterAsync(receiver);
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

        foreach (var service in Enumerable.Reverse(OlderPlatform.Order))
        {
            await platform.Services.DowngradeAsync(service);
            await traffic.GoesOnAsync();
        }

        await traffic.FinishAsync();
        await platform.CheckAsync(account, receiver, traffic.Acknowledged);
    }
}
