using Lifecycle.Contracts.Videos;
using Lifecycle.Store.Live;
using Lifecycle.Store.Videos;
using Streaming.Api.Live;
using Streaming.Api.Videos;

namespace Streaming.Api;

/// <summary>
/// Reads a video and a broadcast before the replica listens, and keeps nothing. A process's first read compiles its code, and takes
/// thirty times the CPU time of later ones. On a busy machine, that would pass <see cref="StreamingOptions.PlaylistReadSeconds"/>, and
/// viewers would get 503.
/// </summary>
internal sealed partial class WarmUp(VideoStore store, LiveReading live, ILoggerFactory loggers) : IHostedService
{
    private static readonly TimeSpan _within = TimeSpan.FromSeconds(10);

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        using var within = cancellationToken.Within(_within);
        try
        {
            await ReadAsync(within.Token).WaitAsync(within.Token); // a silent database does not confirm a cancellation
        }
        catch (Exception exception) // the replica works without it
        {
            Log.Skipped(loggers.CreateLogger<WarmUp>(), exception.Message);
        }
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Not through the caches that requests use: those give up at a request's time limit, and keep what they read.</summary>
    private async Task ReadAsync(CancellationToken ct)
    {
        foreach (var state in (VideoState[])[VideoState.Ready, VideoState.Processing])
        {
            if (await store.AnyAsync(state, ct) is { } videoId)
            {
                await ReadVideoAsync(videoId, ct);
            }
        }

        if (await live.Catalogue.AnyLiveAsync(ct) is { } streamId)
        {
            await ReadBroadcastAsync(streamId, ct);
        }
    }

    private async Task ReadVideoAsync(Guid videoId, CancellationToken ct)
    {
        var video = await live.Retries.ExecuteAsync(async within => await store.PublishedAsync(videoId, within), ct);
        if (video is { Catalogue: not null })
        {
            _ = ServedVideo.Read(video, [], null);
        }

        await new EarlyVideo(videoId, store, live.Retries, _within, live.Time, loggers.CreateLogger<EarlyVideo>()).ReadAsync();
    }

    private async Task ReadBroadcastAsync(string streamId, CancellationToken ct)
    {
        const int Seconds = 30;
        var timeline = LiveTimeline.Begin(Seconds, await live.Catalogue.StartAsync(streamId, Seconds, ct));
        if (await live.Catalogue.ReadAsync(streamId, timeline.Position, ct) is { } changes)
        {
            _ = new LiveView(changes.Stream, timeline.With(changes), live.Metrics, false);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "The replica starts without a warm-up: {Reason}")]
        public static partial void Skipped(ILogger logger, string reason);
    }
}
