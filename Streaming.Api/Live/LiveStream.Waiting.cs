using Streaming.Api.Delivery;

namespace Streaming.Api.Live;

/// <summary>Lets requests wait for a part. One loop asks the database for all of them, however many they are.</summary>
internal sealed partial class LiveStream
{
    private static readonly TimeSpan _maxWait = TimeSpan.FromSeconds(3 * LivePresentation.TargetSeconds);
    private static readonly TimeSpan _poll = TimeSpan.FromMilliseconds(40);

    /// <summary>Finds what brings no part: the end, and a change of access.</summary>
    private static readonly TimeSpan _readEvery = TimeSpan.FromSeconds(1);

    private TaskCompletionSource _change = NewChange();
    private long _awaitedAt;
    private bool _isFollowing;

    /// <summary>Returns a view for a request that says itself how new its playlist must be.</summary>
    public async ValueTask<Answer<LiveView>> RecentAsync(CancellationToken ct) =>
        Volatile.Read(ref _isFollowing) && _view is { Edge: not null } view && _reads.SinceSuccess < 2 * _readEvery
            ? new(view, null)
            : await ReadAsync().WaitAsync(ct);

    /// <summary>Waits until the stream has what is wanted or has ended, for at most three target durations.</summary>
    public async Task<Answer<LiveView>> WaitAsync(Func<LiveView, bool> hasWanted, CancellationToken ct)
    {
        var began = reading.Time.GetTimestamp();
        Volatile.Write(ref _awaitedAt, began);
        if (!Interlocked.Exchange(ref _isFollowing, true))
        {
            using var detached = ExecutionContext.SuppressFlow(); // from this request's trace
            _ = Task.Run(FollowAsync, CancellationToken.None);
        }

        while (true)
        {
            var (change, view, left) = (Volatile.Read(ref _change).Task, _view, _maxWait - reading.Time.GetElapsedTime(began));
            if (view is not { Edge: not null, Stream.HasEnded: false } || hasWanted(view) || left <= TimeSpan.Zero)
            {
                return new(view, view is null ? Problems.UnknownVideo.ToResult() : null);
            }

            await change.WaitAsync(left, reading.Time, ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            ct.ThrowIfCancellationRequested();
        }
    }

    private static TaskCompletionSource NewChange() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private async Task FollowAsync()
    {
        try
        {
            while (_view is { Stream.HasEnded: false } view && reading.Time.GetElapsedTime(Volatile.Read(ref _awaitedAt)) < _maxWait)
            {
                if (_reads.Age > _readEvery || await HasLaterPartAsync(view))
                {
                    await ReadAsync();
                }

                await Task.Delay(_poll, reading.Time, CancellationToken.None);
            }
        }
        finally
        {
            Volatile.Write(ref _isFollowing, false);
        }
    }

    private async Task<bool> HasLaterPartAsync(LiveView view)
    {
        using CancellationTokenSource within = new(_readEvery, reading.Time);
        try
        {
            return await reading.Catalogue.NewestPartAsync(id, within.Token) > view.Timeline.Parts.NewestNumber;
        }
        catch (Exception exception) when (exception is OperationCanceledException || Outages.IsOutage(exception))
        {
            return false; // the next read reports it
        }
    }
}
