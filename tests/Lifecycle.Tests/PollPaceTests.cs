using Lifecycle.Contracts.Messaging;
using Lifecycle.Store.Database;
using Lifecycle.Store.Messaging;
using Microsoft.Extensions.Time.Testing;
using RabbitMQ.Client;
using VideoPlatform.Data;

namespace Lifecycle.Tests;

/// <summary>Polls are rarer while nothing happens on the platform, and no slower when something does.</summary>
public sealed class PollPaceTests(Servers servers)
{
    private static readonly TimeSpan _second = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan _minute = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan _within = TimeSpan.FromSeconds(30);

    [Fact]
    public async Task While_nothing_happens_a_poll_waits_for_the_next_change()
    {
        FakeTimeProvider time = new();
        PollPace pace = new(time);
        var busy = pace.WaitAsync(time.GetTimestamp(), _second, _minute, Ct);
        time.Advance(_second);
        await busy.WaitAsync(_within, Ct);
        Assert.Equal(_second, pace.Of(_second));

        pace.SetQuiet();
        Assert.Equal([10, 10, 30, 60, 60, 600], ((int[])[1, 2, 5, 20, 60, 600]).Select(seconds => pace.Of(seconds * _second).TotalSeconds));
        var rare = pace.WaitAsync(time.GetTimestamp(), _minute, 10 * _minute, Ct); // is not prolonged
        time.Advance(_minute);
        await rare.WaitAsync(_within, Ct);
        var (change, resting) = (pace.Change, pace.WaitAsync(time.GetTimestamp(), _second, _minute, Ct));
        time.Advance(10 * _second);
        Assert.False(change.IsCompleted || resting.IsCompleted);

        pace.SetBusy();
        await Task.WhenAll(change, resting).WaitAsync(_within, Ct);
        Assert.Equal(_second, pace.Of(_second));
    }

    [Theory]
    [InlineData(0, 10_000)]
    [InlineData(3_200, 6_800)]
    [InlineData(9_990, 10_010)] // the timer ended too soon
    public void While_nothing_happens_polls_wake_at_the_same_moments_whenever_they_began(int millisecond, int wait)
    {
        PollPace pace = new(new FakeTimeProvider(DateTimeOffset.UnixEpoch.AddMilliseconds(millisecond)));
        Assert.Equal(_second, pace.UntilNext(_second));

        pace.SetQuiet();
        Assert.Equal(wait, Math.Round(pace.UntilNext(_second).TotalMilliseconds));
        Assert.Equal(wait, Math.Round(pace.UntilNext(2 * _second).TotalMilliseconds));
    }

    /// <summary>The broker has messages of other tests too, so the time after which it counts as quiet is very short here.</summary>
    [Theory]
    [InlineData(Topology.VideoEvents, "test")]
    [InlineData(Topology.StreamEvents, "test")]
    [InlineData(Topology.Work, Topology.PermitRoutingKey)]
    public async Task Every_message_of_the_platform_ends_a_quiet_time(string exchange, string routingKey)
    {
        await using var store = await servers.CreateStoreAsync(Ct);
        FastTime time = new(factor: 1000);
        PollPace pace = new(time);
        using BrokerActivity listener = new(store.Get<Broker>(), pace, store.Get<WebhookSignal>(), time);
        await listener.StartAsync(Ct);
        await Poll.UntilAsync(IsQuiet, _within, "a quiet time");

        var change = pace.Change;
        await using var connection = await store.Get<IConnectionFactory>().CreateConnectionAsync(Ct);
        await using var channel = await connection.CreateChannelAsync(cancellationToken: Ct);
        await channel.BasicPublishAsync(exchange, routingKey, "{}"u8.ToArray(), Ct);
        await change.WaitAsync(_within, Ct);
        Assert.True(await store.Get<WebhookSignal>().WaitAsync(_within, Ct)); // another process may have created deliveries
        await Poll.UntilAsync(IsQuiet, _within, "the next quiet time");

        await listener.StopAsync(Ct);
        Assert.False(IsQuiet());

        bool IsQuiet() => pace.IsQuiet;
    }
}
