using Lifecycle.Store.Database;
using Processing.Worker.Tasks;

namespace Processing.Worker.Pool;

/// <summary>
/// Checks whether this worker can run tasks. An unfit worker claims nothing and sends no heartbeat, so that the pool shows it as OFFLINE
/// and the alert "unhealthy-workers" fires. Its running tasks are postponed without spending an attempt.
/// </summary>
public sealed partial class WorkerFitness(
    FfmpegCheck ffmpeg,
    ScratchSpace scratch,
    ObjectStore objects,
    LifecycleDatabase database,
    TimeProvider time,
    ILogger<WorkerFitness> logger
) : IDisposable
{
    private static readonly TimeSpan _every = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan _everyWhileUnfit = TimeSpan.FromSeconds(1);

    /// <summary>Starting ffmpeg costs a tenth of a second. If it breaks meanwhile, the first task that fails has it checked.</summary>
    private static readonly TimeSpan _ffmpegEvery = TimeSpan.FromMinutes(10);

    /// <summary>S3 rejects requests with a clock error of 15 minutes.</summary>
    private static readonly TimeSpan _maxClockError = TimeSpan.FromMinutes(5);

    /// <summary>Longer than a restart of the object store, during which tasks are only postponed.</summary>
    private static readonly TimeSpan _maxStoreOutage = TimeSpan.FromSeconds(15);

    private readonly SemaphoreSlim _one = new(1);
    private volatile bool _isDraining;
    private WorkerFault? _fault = WorkerFault.Unchecked;
    private long _checkedAt;
    private long _ffmpegSeenAt;
    private long _storeSeenAt = time.GetTimestamp();

    /// <summary>What is wrong with this worker, or <see langword="null"/>.</summary>
    public WorkerFault? Fault => Volatile.Read(ref _fault);

    /// <summary>ffmpeg's names of the video encoders found by the last check. Empty before the first.</summary>
    public IReadOnlyList<string> Encoders => ffmpeg.Build?.VideoEncoders ?? [];

    /// <summary>Its video and audio encoders.</summary>
    public string[] AllEncoders => [.. Encoders, .. ffmpeg.Build?.AudioEncoders ?? []];

    /// <returns><see cref="Fault"/>, after another check if the last one is old.</returns>
    public async Task<WorkerFault?> CheckIfOldAsync(CancellationToken ct) =>
        time.GetElapsedTime(_checkedAt) < (Fault is null ? _every : _everyWhileUnfit)
            ? Fault
            : await CheckAsync(runsFfmpeg: time.GetElapsedTime(_ffmpegSeenAt) > _ffmpegEvery, ct);

    /// <returns><see cref="Fault"/>, after a check of everything.</returns>
    public Task<WorkerFault?> CheckAsync(CancellationToken ct) => CheckAsync(runsFfmpeg: true, ct);

    /// <summary>Lets the worker claim nothing more, until it is restarted. Its running tasks and broadcasts continue.</summary>
    public Task DrainAsync(CancellationToken ct)
    {
        _isDraining = true;
        return CheckAsync(ct);
    }

    public void Dispose() => _one.Dispose();

    private async Task<WorkerFault?> CheckAsync(bool runsFfmpeg, CancellationToken ct)
    {
        await _one.WaitAsync(ct);
        try
        {
            var before = Fault;
            var fault = await FindFaultAsync(runsFfmpeg || before is not null, ct);
            Volatile.Write(ref _fault, fault);
            _checkedAt = time.GetTimestamp();
            if (fault is not null && fault.Reason != before?.Reason)
            {
                Log.Unfit(logger, fault.Reason, fault.Detail is "" ? "" : $": {fault.Detail}");
            }
            else if (fault is null && before is not null)
            {
                Log.Fit(logger);
            }

            return fault;
        }
        finally
        {
            _one.Release();
        }
    }

    private async Task<WorkerFault?> FindFaultAsync(bool runsFfmpeg, CancellationToken ct)
    {
        if (_isDraining)
        {
            return WorkerFault.Draining;
        }

        if (scratch.FindFault() is { } disk)
        {
            return new("its scratch disk is unusable", disk);
        }

        if (runsFfmpeg)
        {
            _ffmpegSeenAt = time.GetTimestamp();
            if (await ffmpeg.FindFaultAsync(ct) is { } fault)
            {
                return fault;
            }
        }

        try
        {
            await objects.SizeAsync("fitness", ct);
            _storeSeenAt = time.GetTimestamp();
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            if (time.GetElapsedTime(_storeSeenAt) > _maxStoreOutage)
            {
                return new("it cannot reach the object store", exception.Message);
            }
        }

        try
        {
            await using var connection = await database.Source.OpenConnectionAsync(ct);
            var error = time.GetUtcNow() - new DateTimeOffset(await connection.ScalarAsync<DateTime>("select clock_timestamp()", [], ct));
            return error.Duration() > _maxClockError
                ? new($"its clock differs from the database's by {error.TotalMinutes:0} minutes")
                : null;
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            return null; // without the database, nothing can be claimed anyway
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Error, "This worker accepts no work: {Fault}{Detail}")]
        public static partial void Unfit(ILogger logger, string fault, string detail);

        [LoggerMessage(LogLevel.Information, "This worker accepts work")]
        public static partial void Fit(ILogger logger);
    }
}
