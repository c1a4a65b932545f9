using Lifecycle.Store.Live;

namespace Live.Tests;

/// <summary>On an idle platform, the orchestrator polls each second only while a workflow can soon be due.</summary>
public sealed class IdleTests(LiveFixture live) : IClassFixture<LiveFixture>
{
    [Fact]
    public async Task A_scheduled_stream_is_due_from_shortly_before_its_start_and_an_unconfirmed_one_always()
    {
        var workflows = live.Host.Get<WorkflowStore>();
        Assert.False(await IsDueWithinAsync(TimeSpan.FromDays(2)));

        var tomorrow = TimeProvider.System.GetUtcNow().AddDays(1);
        await live.Host.PostAsync(Requests.Stream(Requests.NewId(), start: $"{tomorrow.UtcDateTime:s}Z"));
        await Poll.UntilAsync(() => IsDueWithinAsync(TimeSpan.FromMinutes(1)), isDue => !isDue, StreamRows.Within, "the stream to wait");
        Assert.True(await IsDueWithinAsync(TimeSpan.FromDays(2)));

        var now = Requests.NewId();
        await live.Host.PostAsync(Requests.Stream(now));
        await live.Store.UntilAsync(now, "PROVISIONING AwaitLifecycleConfirmation");
        Assert.True(await IsDueWithinAsync(TimeSpan.Zero));

        Task<bool> IsDueWithinAsync(TimeSpan time) => workflows.IsAnyDueWithinAsync(time, Ct);
    }
}
