using Processing.Worker.Pool;
using Processing.Worker.Tasks;
using VideoPlatform.Media.Live;

namespace Processing.Worker.Live;

/// <summary>
/// Measures once what a slot of this machine can encode for live streams: the CPU time for a short clip with the live settings, at the
/// lowest priority. Other processes hardly change it, so only this worker's own slots must be free.
/// </summary>
public sealed partial class LiveCapacity(
    FfmpegRunner ffmpeg,
    PoolSlots slots,
    ScratchSpace scratch,
    WorkerOptions options,
    TimeProvider time,
    ILogger<LiveCapacity> logger
) : BackgroundService
{
    private static readonly TimeSpan _quietFor = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan _again = TimeSpan.FromMinutes(1);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (slots.LivePixelsPerSecond is null)
        {
            await QuietAsync(stoppingToken);
            try
            {
                using ScratchFolder folder = new(scratch, FfmpegRunner.CreateWorkDir(scratch.Root));
                var measured = await new LiveTrial(ffmpeg, options.LivePreset, folder.Path).MeasureAsync(stoppingToken);
                slots.LivePixelsPerSecond = measured;
                Log.Measured(logger, measured / 1e6);
            }
            catch (Exception exception) when (exception is MediaFailureException or IOException)
            {
                Log.NotMeasured(logger, exception.Message);
                await Task.Delay(_again, time, stoppingToken);
            }
        }
    }

    private async Task QuietAsync(CancellationToken ct)
    {
        for (var quiet = TimeSpan.Zero; quiet < _quietFor; quiet = slots.Busy == 0 ? quiet + TimeSpan.FromSeconds(1) : TimeSpan.Zero)
        {
            await Task.Delay(TimeSpan.FromSeconds(1), time, ct);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "Live capacity measured: a slot encodes {MegaPixels:0.0} million pixels per second")]
        public static partial void Measured(ILogger logger, double megaPixels);

        [LoggerMessage(LogLevel.Warning, "The capacity for live streams could not be measured: {Reason}")]
        public static partial void NotMeasured(ILogger logger, string reason);
    }
}
