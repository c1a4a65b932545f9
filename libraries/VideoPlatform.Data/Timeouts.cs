namespace VideoPlatform.Data;

public static class Timeouts
{
    /// <summary>Returns a source that is cancelled with the token, or when the time has passed.</summary>
    public static CancellationTokenSource Within(this CancellationToken ct, TimeSpan time)
    {
        var source = CancellationTokenSource.CreateLinkedTokenSource(ct);
        source.CancelAfter(time);
        return source;
    }
}
