using Npgsql;
using Polly;
using Streaming.Api.Delivery;

namespace Streaming.Api.Live;

/// <summary>The dependencies that all streams share.</summary>
internal sealed record LiveReading(
    LiveCatalogue Catalogue,
    [FromKeyedServices(StoreRetries.Read)] ResiliencePipeline Retries,
    IOptions<StreamOptions> Streams,
    IOptions<StreamingOptions> Streaming,
    IOptions<LiveOptions> Live,
    LivePlaybackMetrics Metrics,
    TimeProvider Time,
    ILogger<LiveStream> Logger
);

/// <summary>
/// A stream that is being watched. A playlist is answered from a read of the database that began after the request arrived. What one
/// replica has shown is committed, so no other shows less, and a player that changes replicas never goes back. Only one read runs at a
/// time; requests that arrive meanwhile share the next one.
/// </summary>
internal sealed partial class LiveStream(string id, LiveReading reading, Action<LiveStream> changed)
{
    /// <summary>More than the longest broadcast.</summary>
    private const int ReplaySeconds = 25 * 3600;

    /// <summary>
    /// How long the last view is shown while the database is unavailable. Nothing can be added to a stream then, and players have about as
    /// much buffered.
    /// </summary>
    private static readonly TimeSpan _staleFor = TimeSpan.FromSeconds(6);

    /// <summary>
    /// How long a view is enough for segments. The bytes at their addresses never change, but the stream can become private or be deleted.
    /// </summary>
    private static readonly TimeSpan _freshFor = TimeSpan.FromSeconds(5);

    private readonly SharedRead<Answer<LiveView>> _reads = new(
        TimeSpan.FromSeconds(reading.Streaming.Value.PlaylistReadSeconds),
        reading.Time
    );
    private volatile LiveView? _view;

    public string Id => id;

    /// <summary>Whether it lists the whole broadcast.</summary>
    public bool IsReplay { get; init; }

    /// <summary>The last view, of any age.</summary>
    public LiveView? Known => _view;

    public long LastUsed { get; set; }

    public PollRate PollRate { get; } = new(reading.Live.Value.PopularPollsPerSecond, reading.Time);

    private LiveView? Trusted => _reads.SinceSuccess < Caching.UncheckedFor ? _view : null;

    /// <summary>Reads the stream's current state.</summary>
    public Task<Answer<LiveView>> ReadAsync() => _reads.RunAsync(LoadAsync, NotRead);

    /// <summary>Returns a view for a segment. While the database is unavailable, this is the last one, if it is recent.</summary>
    public async ValueTask<Answer<LiveView>> ForSegmentAsync(CancellationToken ct)
    {
        if (Trusted is { NotReady: null } fresh && _reads.Age < _freshFor)
        {
            return new(fresh, null);
        }

        var answer = await ReadAsync().WaitAsync(ct);
        return answer.Value is null && Trusted is { NotReady: null } last ? new(last, null) : answer;
    }

    private async Task<Answer<LiveView>> LoadAsync(CancellationToken ct)
    {
        var view = await RefreshAsync(ct);
        return new(view, view is null ? Problems.UnknownVideo.ToResult() : null);
    }

    private Answer<LiveView> NotRead(Exception exception)
    {
        reading.Metrics.ReadFailed();
        if (_view is { } last && _reads.SinceSuccess <= _staleFor)
        {
            return new(last, null);
        }

        Log.DatabaseAway(reading.Logger, id, exception.Message);
        return new(null, Problems.Unavailable.ToResult(retryAfterSeconds: LivePresentation.TargetSeconds));
    }

    private async Task<LiveView?> RefreshAsync(CancellationToken ct)
    {
        var window = IsReplay ? ReplaySeconds : reading.Streams.Value.DvrSeconds;
        var last = _view;
        var timeline = last is { Stream.IsSwept: false }
            ? last.Timeline
            : LiveTimeline.Begin(
                window,
                await TryAsync(within => reading.Catalogue.StartAsync(id, window * StreamOptions.KeptWindows, within), ct)
            );
        if (
            PollRate.IsHigh
            && last is { NotReady: null, Edge: null, Stream: { HasEnded: false, Resource: var resource } }
            && Principal.Anonymous.May(AccessAction.Watch, resource)
            && !last.IsHeldThrough(reading.Time.GetUtcNow().ToUnixTimeSeconds())
        )
        {
            await TryHoldAsync(ct);
        }

        var changes = await TryAsync(within => reading.Catalogue.ReadAsync(id, timeline.Position, within), ct);
        if (changes is { Segments: [], Parts: [], Tracks: [] } && changes.Stream == last?.Stream)
        {
            return last; // keeps its rendered playlists
        }

        var view = changes is null ? null : Apply(changes, timeline, window);
        _view = view;
        Interlocked.Exchange(ref _change, NewChange()).SetResult();
        changed(this);
        return view;
    }

    /// <summary>A database that refuses writes can still answer the read. If it cannot, the read reports that.</summary>
    private async Task TryHoldAsync(CancellationToken ct)
    {
        try
        {
            await reading.Catalogue.HoldAsync(id, ct);
        }
        catch (NpgsqlException exception)
        {
            Log.NotHeld(reading.Logger, id, exception.Message);
        }
    }

    private LiveView Apply(LiveChanges changes, LiveTimeline timeline, int window)
    {
        if (
            changes.Segments.FirstOrDefault(segment =>
                Math.Round(segment.Seconds, MidpointRounding.AwayFromZero) > LivePresentation.TargetSeconds
            ) is
            { } overlong
        )
        {
            Log.Overlong(reading.Logger, id, overlong.Sequence, overlong.Track, overlong.Seconds);
        }

        return new(
            changes.Stream,
            changes.Stream.IsSwept ? LiveTimeline.Begin(window, LiveStart.Beginning) : timeline.With(changes),
            reading.Metrics,
            IsReplay
        );
    }

    private ValueTask<T> TryAsync<T>(Func<CancellationToken, Task<T>> read, CancellationToken ct) =>
        reading.Retries.ExecuteAsync(
            async within =>
            {
                reading.Metrics.Read();
                return await read(within);
            },
            ct
        );

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Debug, "Gateways cannot cache the playlists of stream {StreamId}: {Reason}")]
        public static partial void NotHeld(ILogger logger, string streamId, string reason);

        [LoggerMessage(LogLevel.Warning, "Stream {StreamId} cannot be served, because the database is unavailable: {Reason}")]
        public static partial void DatabaseAway(ILogger logger, string streamId, string reason);

        [LoggerMessage(
            LogLevel.Error,
            "Segment {Sequence} of {Track} in stream {StreamId} lasts {Seconds} s, which exceeds its playlist's target duration"
        )]
        public static partial void Overlong(ILogger logger, string streamId, long sequence, string track, double seconds);
    }
}
