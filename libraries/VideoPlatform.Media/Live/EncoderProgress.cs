namespace VideoPlatform.Media.Live;

internal sealed class EncoderProgress(TimeProvider time)
{
    private long _last = time.GetTimestamp();
    private volatile bool _hasSegments;

    /// <summary>Plan of the current generation, or <see langword="null"/> before the first input was probed.</summary>
    public LivePlan? Plan { get; set; }

    public bool HasSegments => _hasSegments;

    public TimeSpan SinceLast => time.GetElapsedTime(Volatile.Read(ref _last));

    public void Began() => Volatile.Write(ref _last, time.GetTimestamp());

    public void Made()
    {
        _hasSegments = true;
        Began();
    }
}
