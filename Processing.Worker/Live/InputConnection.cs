using Lifecycle.Contracts.Live;
using VideoPlatform.Media.Live;

namespace Processing.Worker.Live;

/// <summary>Reads a connection's input, and determines when and why the connection ends.</summary>
internal sealed class InputConnection(Broadcast broadcast, InputFeed feed, InputRecorder recorder, TimeProvider time)
{
    private static readonly TimeSpan _stalledAfter = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan _watch = TimeSpan.FromMilliseconds(250);

    private readonly InputGauge _gauge = new(time);

    /// <summary>True while the reader waits for the object store. A pause is then not the input's fault.</summary>
    private volatile bool _isHeld;

    /// <param name="first">Number of bytes that are already in the buffer.</param>
    public async Task ReadAsync(Stream input, byte[] buffer, int first, CancellationToken ending, CancellationToken held)
    {
        try
        {
            for (var read = first; read > 0; read = await input.ReadAsync(buffer, ending))
            {
                var recorded = feed.Add(buffer.AsSpan(0, read));
                _gauge.Add(Math.Max(read, recorded.Length / 2)); // filled-in silence is stored too
                if (feed.IsRunning)
                {
                    broadcast.TakeSlots();
                    broadcast.Seen();
                }

                _isHeld = true;
                await recorder.WriteAsync(recorded, feed.IsMute, ending);
                _isHeld = false;
                if (_gauge.IsTooFast)
                {
                    await Task.Delay(Timeout.InfiniteTimeSpan, time, ending); // until the watcher's next check, it could fill every buffer
                }
            }
        }
        catch (OperationCanceledException)
        {
            // The worker ended the input; the reason is known.
        }
        finally
        {
            await recorder.WriteAsync(feed.Complete(), feed.IsMute, held);
        }
    }

    /// <summary>Returns with the first event that ends the connection.</summary>
    public async Task<(GenerationEnd Why, string Detail)> WatchAsync(
        Task reading,
        Task<bool> encoding,
        CancellationToken stop,
        CancellationToken held
    )
    {
        using PeriodicTimer timer = new(_watch, time);
        while (true)
        {
            if (held.IsCancellationRequested)
            {
                return (GenerationEnd.SessionOver, "");
            }
            if (stop.IsCancellationRequested)
            {
                return (GenerationEnd.Stopped, "");
            }
            if (recorder.Keeping is { IsFaulted: true, Exception: var refusal })
            {
                return (GenerationEnd.StoreRefused, refusal.GetBaseException().Message);
            }
            if (encoding.IsCompletedSuccessfully && await encoding)
            {
                // the reader has ended the encoding; wait for its error
                await reading.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
            if (reading.Exception?.GetBaseException() is Exception refused and (InputRefusedException or InvalidDataException))
            {
                return (GenerationEnd.InputRefused, refused.Message);
            }
            if (encoding.IsCompleted)
            {
                return await EndOfAsync(encoding);
            }
            if (reading.IsCompleted)
            {
                return (GenerationEnd.InputEnded, "");
            }
            if (_gauge.CheckIdle() * _watch > _stalledAfter)
            {
                return (_isHeld ? GenerationEnd.StoreBehind : GenerationEnd.InputStalled, "");
            }
            if (feed.HasChanged)
            {
                return (GenerationEnd.InputChanged, "");
            }
            if (_gauge.IsTooFast)
            {
                return (GenerationEnd.InputTooFast, InputRate.TooHigh);
            }
            await Task.WhenAny(timer.WaitForNextTickAsync(CancellationToken.None).AsTask(), reading, encoding);
        }
    }

    private static async Task<(GenerationEnd Why, string Detail)> EndOfAsync(Task<bool> encoding)
    {
        try
        {
            return (await encoding ? GenerationEnd.InputEnded : GenerationEnd.SessionOver, "");
        }
        catch (InputRefusedException refused)
        {
            return (GenerationEnd.InputRefused, refused.Message);
        }
        catch (Exception failure) when (failure is IOException or InvalidDataException or MediaFailureException)
        {
            return (GenerationEnd.EncoderFailed, failure.Message);
        }
    }
}
