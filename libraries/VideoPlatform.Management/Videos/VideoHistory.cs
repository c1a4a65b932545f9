namespace VideoPlatform.Management.Videos;

/// <param name="Status">pending, processing, ready, failed or deleted.</param>
/// <param name="Reason">Why it failed.</param>
public sealed record VideoTransitionBody(string Status, DateTimeOffset At, string? Reason);

/// <param name="Transitions">Oldest first.</param>
public sealed record VideoHistoryBody(IReadOnlyList<VideoTransitionBody> Transitions);

internal static class VideoHistory
{
    public static async Task<IResult> GetAsync(ManagedVideo managed, VideoStore videos, CancellationToken ct) =>
        PlainJson.Answer(
            new VideoHistoryBody([
                .. (await videos.ChangesAfterAsync(managed.Video.Id, 0, ct)).Select(change => new VideoTransitionBody(
                    VideoLifecycle.StatusOf(change.State),
                    change.At,
                    change.FailureReason
                )),
            ]),
            VideoJson.Default.VideoHistoryBody
        );
}
