using VideoPlatform.Media.Live;
using VideoPlatform.Media.Live.Tracks;

namespace Processing.Worker.Live;

/// <summary>
/// Runs a connection's encoders, one for each generation. One that falls behind or fails is replaced while the connection and its recording
/// continue (ADR 59).
/// </summary>
internal sealed partial class EncoderSupervisor(
    Broadcast broadcast,
    GenerationQueue generations,
    InputRecorder recorder,
    GenerationRunner runner,
    string folder,
    TimeProvider time,
    ILogger logger
)
{
    private const int MaxFailures = 3;

    private readonly LoadShedding _shedding = new(broadcast.Session.IsLowLatency);
    private (TrackStart? Parameters, LivePlan Plan)? _probed;
    private bool _hasFailedToPass;
    private bool _hasShown;
    private int _failures;

    /// <summary>The plan of the current generation, or <see langword="null"/> before the first one has it.</summary>
    public LivePlan? Plan { get; private set; }

    public bool IsOverloaded => _shedding.Cutbacks > 0;

    /// <returns>True if the input has ended, false if this worker no longer holds the session.</returns>
    public async Task<bool> RunAsync(Generation generation, CancellationToken ct)
    {
        await foreach (var input in generations.ReadAllAsync(ct))
        {
            using var abandon = CancellationTokenSource.CreateLinkedTokenSource(ct);
            var watching = WatchAsync(input, abandon);
            try
            {
                if (!await EncodeAsync(generation, input, abandon.Token))
                {
                    return false;
                }
            }
            catch (OperationCanceledException) when (abandon.IsCancellationRequested && !ct.IsCancellationRequested)
            {
                Log.Behind(logger, broadcast.Session.StreamId, generations.BacklogSeconds);
                generations.Skip();
                await KeepUnshownAsync(ct);
            }
            catch (InputRefusedException) when (_hasShown && input.IsComplete)
            {
                // It was too short to have a frame, or the broadcaster has changed it again.
            }
            catch (Exception failure) when (failure is IOException or InvalidDataException or MediaFailureException)
            {
                Failed(generation, input, failure);
            }
            finally
            {
                await Task.WhenAll(abandon.CancelAsync(), watching).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }

            (_hasShown, _failures) = generation.Number is null ? (_hasShown, _failures) : (true, 0);
            generation = broadcast.Next();
        }

        return true;
    }

    /// <summary>Lets a broadcast be recorded and completed although its encoder was too slow to show anything.</summary>
    public Task KeepUnshownAsync(CancellationToken ct)
    {
        recorder.Accept();
        return runner.ConfirmAsync(broadcast.Session, ct);
    }

    private async Task<bool> EncodeAsync(Generation generation, EncoderQueue input, CancellationToken ct)
    {
        var work = FfmpegRunner.CreateWorkDir(folder);
        try
        {
            if (_probed is not ({ } parameters, _) || parameters != input.Parameters)
            {
                _probed = (input.Parameters, await runner.ProbeAsync(broadcast.Session, input, work, ct));
            }

            recorder.Accept();
            var probed = _hasFailedToPass ? _probed.Value.Plan with { PassthroughFault = Passthrough.Failed } : _probed.Value.Plan;
            Plan = await runner.PlanAsync(probed, input, _shedding.Cutbacks, ct);
            return await runner.RunAsync(generation, Plan, work, input, recorder, ct);
        }
        finally
        {
            Directory.Delete(work, recursive: true);
        }
    }

    private void Failed(Generation generation, EncoderQueue input, Exception failure)
    {
        Log.Failed(logger, broadcast.Session.StreamId, failure.Message);
        input.Complete();
        _hasFailedToPass |= Plan is { PassesThrough: true };
        if (generation.Number is null && ++_failures >= MaxFailures)
        {
            throw _hasShown || Plan is null
                ? new IOException(failure.Message, failure)
                : new InputRefusedException("The input's video could not be decoded. Set the encoder to H.264 and restart it.");
        }
    }

    private async Task WatchAsync(EncoderQueue input, CancellationTokenSource abandon)
    {
        _shedding.Begin();
        while (true)
        {
            await Task.Delay(LoadShedding.Interval, time, abandon.Token);
            var couldPass =
                !_hasFailedToPass && input.Guard.HasRecovered && _probed is (_, { } probed) && Passthrough.IsPossible(probed, input);
            switch (_shedding.Check(generations.BacklogSeconds, input.EncodedSeconds > 0, couldPass))
            {
                case LoadVerdict.Abandon:
                    await abandon.CancelAsync();
                    break;
                case LoadVerdict.Improve:
                    generations.WantsNext = true;
                    break;
            }
        }
    }

    private static partial class Log
    {
        [LoggerMessage(
            LogLevel.Warning,
            "Live stream {StreamId}: the encoder is {Seconds:0} s behind, and is replaced by one with fewer rungs"
        )]
        public static partial void Behind(ILogger logger, string streamId, double seconds);

        [LoggerMessage(LogLevel.Warning, "Live stream {StreamId}: the encoder failed: {Reason}")]
        public static partial void Failed(ILogger logger, string streamId, string reason);
    }
}
