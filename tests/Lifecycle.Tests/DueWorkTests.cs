using System.Collections.Concurrent;
using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;
using VideoPlatform.Data;

namespace Lifecycle.Tests;

/// <summary>The loop that mails, grades, webhooks and imports share, with a queue in memory.</summary>
public sealed class DueWorkTests
{
    [Theory]
    [InlineData(1, 0, AttemptEnd.Retry, 10)]
    [InlineData(2, 0, AttemptEnd.Retry, 20)]
    [InlineData(3, 0, AttemptEnd.Retry, 30)]
    [InlineData(1, 25, AttemptEnd.Retry, 25)]
    [InlineData(4, 25, AttemptEnd.GivenUp, 0)]
    public async Task A_failed_attempt_waits_as_the_schedule_and_the_receiver_say_until_the_last(
        int attempt,
        int asked,
        AttemptEnd end,
        int seconds
    )
    {
        using Work work = new(_ => Task.FromResult(new AttemptOutcome(AttemptEnd.Retry, "Busy.") { Delay = TimeSpan.FromSeconds(asked) }));
        work.Due.Enqueue(new(attempt));

        await work.PassAsync(Ct);

        Assert.Equal(new AttemptOutcome(end, "Busy.") { Delay = TimeSpan.FromSeconds(seconds) }, Assert.Single(work.Recorded));
    }

    [Fact]
    public async Task An_exception_costs_an_attempt_and_its_message_is_not_stored()
    {
        using Work work = new(_ => throw new InvalidOperationException("secret"));
        work.Due.Enqueue(new(1));

        await work.PassAsync(Ct);

        Assert.Equal((AttemptEnd.Retry, "It could not be sent."), work.Recorded.Select(each => (each.End, each.Reason)).Single());
    }

    [Fact]
    public async Task Outcomes_outlast_an_outage_and_no_attempt_is_repeated()
    {
        var attempts = 0;
        using Work work = new(_ => Task.FromResult(new AttemptOutcome(AttemptEnd.Done) { Status = Interlocked.Increment(ref attempts) }))
        {
            Outages = 3,
        };
        Array.ForEach([1, 1, 1, 1, 1], attempt => work.Due.Enqueue(new(attempt)));

        await work.StartAsync(Ct);
        await Poll.UntilAsync(() => work.Recorded.Count == 5, Timely.Within(10), "five outcomes");
        await work.StopAsync(Ct);

        Assert.Equal([1, 2, 3, 4, 5], work.Recorded.Select(each => each.Status).Order());
    }

    [Fact]
    public async Task Only_as_many_run_as_there_are_slots_and_a_shutdown_releases_them()
    {
        var started = 0;
        using Work work = new(async ct =>
        {
            Interlocked.Increment(ref started);
            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, ct);
            return new(AttemptEnd.Done);
        });
        Array.ForEach([1, 1, 1], attempt => work.Due.Enqueue(new(attempt)));

        await work.StartAsync(Ct);
        await Poll.UntilAsync(() => started == 2, Timely.Within(10), "two attempts");
        await work.StopAsync(Ct);

        Assert.Equal((2, 1, 0), (work.Released.Count, work.Due.Count, work.Recorded.Count));
    }

    [Fact]
    public async Task An_outage_of_the_database_is_not_recorded_as_the_receivers_failure()
    {
        using Work work = new(_ => throw new NpgsqlException("The database is unavailable.", new IOException()));
        work.Due.Enqueue(new(1));

        await work.PassAsync(Ct);

        Assert.Equal((1, 0), (work.Released.Count, work.Recorded.Count));
    }

    [Fact]
    public async Task An_attempt_that_ignores_a_shutdown_does_not_hold_up_the_release_of_the_others()
    {
        TaskCompletionSource finish = new();
        var started = 0;
        using Work work = new(async ct =>
        {
            await finish.Task.WaitAsync(Interlocked.Increment(ref started) == 1 ? CancellationToken.None : ct);
            return new(AttemptEnd.Done);
        });
        Array.ForEach([1, 1], attempt => work.Due.Enqueue(new(attempt)));
        await work.StartAsync(Ct);
        await Poll.UntilAsync(() => started == 2, Timely.Within(10), "two attempts");

        var stopping = work.StopAsync(Ct);

        await Poll.UntilAsync(() => work.Released.Count == 1, Timely.Within(10), "the release");
        finish.SetResult();
        await stopping;
        Assert.Equal(AttemptEnd.Done, Assert.Single(work.Recorded).End);
    }

    private sealed record Item(int Attempt) : IDueItem
    {
        public Guid Id { get; } = Guid.NewGuid();
    }

    private sealed class Work(Func<CancellationToken, Task<AttemptOutcome>> run)
        : DueWork<Item>("Test", new(TimeProvider.System), TimeProvider.System, NullLogger.Instance)
    {
        public ConcurrentQueue<Item> Due { get; } = [];

        public ConcurrentQueue<Item> Released { get; } = [];

        public ConcurrentQueue<AttemptOutcome> Recorded { get; } = [];

        public int Outages { get; set; }

        protected override int Slots => 2;

        protected override TimeSpan Poll => TimeSpan.FromMilliseconds(20);

        protected override TimeSpan? DelayAfter(int attempt) => attempt < 4 ? Doubling(attempt, firstSeconds: 10, maxSeconds: 30) : null;

        protected override Task<IReadOnlyList<Item>> ClaimAsync(IEnumerable<Item> running, int free, CancellationToken ct) =>
            Task.FromResult<IReadOnlyList<Item>>(Due.TryDequeue(out var item) ? [item] : []);

        protected override Task<AttemptOutcome> AttemptAsync(Item item, long claimedAt, CancellationToken ct) => run(ct);

        protected override Task ReleaseAsync(Item item, TimeSpan delay, CancellationToken ct)
        {
            Released.Enqueue(item);
            return Task.CompletedTask;
        }

        protected override Task RecordAsync(IReadOnlyList<(Item Item, AttemptOutcome Outcome)> ended, CancellationToken ct)
        {
            if (Outages-- > 0)
            {
                throw new NpgsqlException("The database is unavailable.", new IOException());
            }

            ended.ToList().ForEach(each => Recorded.Enqueue(each.Outcome));
            return Task.CompletedTask;
        }
    }
}
