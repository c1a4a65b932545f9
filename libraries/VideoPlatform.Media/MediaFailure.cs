namespace VideoPlatform.Media;

/// <param name="Category">Decides whether to retry. Only <see cref="FailureCategory.Media"/> is permanent.</param>
/// <param name="Message">One sentence for the owner of the video.</param>
/// <param name="StderrTail">The end of ffmpeg's messages without local paths. Empty if ffmpeg did not run.</param>
public sealed record MediaFailure(FailureCategory Category, string Message, string StderrTail = "")
{
    public bool IsPermanent => Category is FailureCategory.Media;
}

/// <summary>Thrown when media work fails. Cancellation throws an <see cref="OperationCanceledException"/> instead.</summary>
public class MediaFailureException(MediaFailure failure) : Exception(failure.Message)
{
    public MediaFailure Failure { get; } = failure;
}

/// <summary>The source cannot be used, which is a permanent failure.</summary>
public sealed class MediaUnusableException(string reason, string stderrTail = "")
    : MediaFailureException(new MediaFailure(FailureCategory.Media, reason, stderrTail));
