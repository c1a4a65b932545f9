namespace Testing;

/// <summary>The real time, except that a test can make everything that was timed older. Dates and timers are not affected.</summary>
public sealed class SkippingTime : TimeProvider
{
    public TimeSpan Skipped { get; set; }

    public override long GetTimestamp() => base.GetTimestamp() + (long)(Skipped.TotalSeconds * TimestampFrequency);
}
