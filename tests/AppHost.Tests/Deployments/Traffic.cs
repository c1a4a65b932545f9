using System.Collections.Concurrent;
using System.Net;
using Testing.Media;

namespace AppHost.Tests.Deployments;

/// <summary>
/// Clients that upload videos, follow their states and play them, until this is disposed. Like real clients, they repeat an upload that was
/// not acknowledged, and play a video again if a connection broke. Everything else that fails ends them.
/// </summary>
internal sealed class Traffic : IAsyncDisposable
{
    private const int Uploaders = 2;

    private static readonly string[] _states = ["UPLOADED", "PROCESSING", "READY"];

    private static readonly TimeSpan _within = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan _retryAfter = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan _betweenUploads = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan _betweenViews = TimeSpan.FromMilliseconds(100);

    private readonly PlatformAccount _account;
    private readonly byte[] _clip;
    private readonly CancellationTokenSource _stop = new();
    private readonly ConcurrentQueue<Guid> _acknowledged = new();
    private readonly ConcurrentQueue<Guid> _ready = new();
    private readonly Task _running;
    private readonly Broadcast? _broadcast;
    private readonly ConcurrentDictionary<string, bool> _watched = new(StringComparer.Ordinal);
    private int _played;

    /// <param name="broadcast">Has a viewer, too.</param>
    public Traffic(PlatformAccount account, byte[] clip, Broadcast? broadcast = null)
    {
        (_account, _clip, _broadcast) = (account, clip, broadcast);
        Func<Task>[] clients = [.. Enumerable.Repeat<Func<Task>>(UploadAsync, Uploaders), PlayAsync, WatchAsync];
        _running = Task.WhenAll(clients.Select(RunAsync));
    }

    public IReadOnlyList<Guid> Acknowledged => [.. _acknowledged];

    /// <summary>Waits until videos that are uploaded from now on are READY, others were played, and the broadcast has grown.</summary>
    public async Task GoesOnAsync()
    {
        var (uploads, played, watched) = (_acknowledged.Count, Volatile.Read(ref _played), _watched.Count);
        await Poll.UntilAsync(
            async () =>
            {
                if (_running.IsCompleted)
                {
                    await _running; // throws what has ended it
                }

                return (
                    Later: _acknowledged.Skip(uploads).Count(_ready.Contains),
                    Played: Volatile.Read(ref _played) - played,
                    Watched: _watched.Count - watched
                );
            },
            now => now.Later >= Uploaders && now.Played > 0 && (_broadcast is null || now.Watched > 0),
            _within,
            "more videos"
        );
    }

    /// <summary>Lets the clients finish what they have begun. Throws if one of them failed.</summary>
    public async Task FinishAsync()
    {
        await _stop.CancelAsync();
        await _running;
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
    }

    /// <summary>Runs a client. If it fails, it ends the others too.</summary>
    private async Task RunAsync(Func<Task> client)
    {
        try
        {
            await client();
        }
        catch
        {
            await _stop.CancelAsync();
            throw;
        }
    }

    private async Task UploadAsync()
    {
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                var video = await _account.UploadAsync(new ByteArrayContent(_clip));
                _acknowledged.Enqueue(video);
                await FollowAsync(video);
                _ready.Enqueue(video);
            }
            catch (HttpRequestException refused) when (refused.StatusCode is null or >= HttpStatusCode.InternalServerError)
            {
                // Not acknowledged, so it is repeated.
            }

            await Task.Delay(_betweenUploads, TimeProvider.System, Ct);
        }
    }

    /// <summary>Waits until a video is READY. Its state must never go back.</summary>
    private async Task FollowAsync(Guid video)
    {
        var last = 0;
        await Poll.UntilAsync(
            async () =>
            {
                var state = await TryStateAsync(video);
                if (state is not null)
                {
                    var now = Array.IndexOf(_states, state);
                    Assert.True(now >= last, $"{video} is {state} after {_states[last]}");
                    last = now;
                }

                return state;
            },
            state => state == "READY",
            _within,
            $"READY for {video}"
        );
    }

    /// <returns>The video's state, or <see langword="null"/> if the platform could not answer at the moment.</returns>
    private async Task<string?> TryStateAsync(Guid video)
    {
        try
        {
            var state = await _account.StateAsync(video);
            return state.StartsWith('5') ? null : state; // an error's status
        }
        catch (HttpRequestException)
        {
            return null; // the connection broke
        }
    }

    private async Task PlayAsync()
    {
        while (!_stop.IsCancellationRequested)
        {
            if (_ready.IsEmpty)
            {
                await Task.Delay(_retryAfter, TimeProvider.System, Ct);
                continue;
            }

            var videos = _ready.ToArray();
            Uri manifest = new(_account.Http.BaseAddress!, $"/stream/{videos[Random.Shared.Next(videos.Length)]}/manifest");
            try
            {
                await HlsVideo.OpenAsync(manifest);
                Interlocked.Increment(ref _played);
            }
            catch (HttpRequestException broken) when (broken.StatusCode is null)
            {
                // The replica was replaced during an answer.
            }

            await Task.Delay(_betweenViews, TimeProvider.System, Ct);
        }
    }

    /// <summary>Loads every segment that the broadcast's first rendition lists. Its playlist must never become older.</summary>
    private async Task WatchAsync()
    {
        string? track = null;
        string? newest = null;
        while (_broadcast is not null && !_stop.IsCancellationRequested)
        {
            await Task.Delay(_retryAfter, TimeProvider.System, Ct);
            try
            {
                track ??= (await LinksAsync("manifest"))[0];
                var listed = await LinksAsync(track);
                Assert.Contains(newest ?? listed[0], listed);
                newest = listed[^1];
                foreach (var segment in listed.Where(each => !_watched.ContainsKey(each)))
                {
                    Assert.NotEmpty(await _account.Http.GetByteArrayAsync($"/stream/{_broadcast.Id}/manifest/{segment}", Ct));
                    _watched[segment] = true;
                }
            }
            catch (HttpRequestException failure)
                when (failure.StatusCode is null || (track is null && failure.StatusCode == HttpStatusCode.Conflict))
            {
                // The connection broke, or the broadcast has not begun.
            }
            catch (HttpRequestException failure) when (track is null && failure.StatusCode == HttpStatusCode.ServiceUnavailable)
            {
                // A replica whose first read is slow has no playlist to fall back on, and asks players to retry.
            }
        }

        async Task<string[]> LinksAsync(string playlist) =>
            [
                .. (await _account.Http.GetStringAsync($"/stream/{_broadcast.Id}/{playlist}", Ct))
                    .Split('\n')
                    .Where(line => line is [not '#', ..]),
            ];
    }
}
