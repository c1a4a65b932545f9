namespace VideoPlatform.Data;

/// <summary>A row of <see cref="DueWork{T}"/> whose lease this process holds.</summary>
public interface IDueItem
{
    Guid Id { get; }

    string LogName => $"{Id}";

    /// <summary>1 for the first.</summary>
    int Attempt { get; }
}

public enum AttemptEnd
{
    Done,

    /// <summary>Becomes <see cref="GivenUp"/> after the schedule's last attempt.</summary>
    Retry,

    GivenUp,

    /// <summary>It was not tried to its end, and costs no attempt.</summary>
    Released,
}

/// <param name="Reason">Why it has failed. It is logged, so it must not contain a secret.</param>
public sealed record AttemptOutcome(AttemptEnd End, string? Reason = null)
{
    /// <summary>The time until the next attempt. A longer delay of the schedule replaces it.</summary>
    public TimeSpan Delay { get; init; }

    /// <summary>The HTTP status of the receiver's response, if there was one.</summary>
    public int? Status { get; init; }

    public TimeSpan Took { get; init; }

    /// <summary>Null if there is no next attempt.</summary>
    public TimeSpan? RetryAfter => End == AttemptEnd.Retry ? Delay : null;
}
