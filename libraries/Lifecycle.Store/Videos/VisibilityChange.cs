using Lifecycle.Store.Transitions;

namespace Lifecycle.Store.Videos;

public static class VisibilityChange
{
    /// <summary>
    /// Must follow every update of a video's <c>visibility</c>, in the same transaction. Publishes the unchanged state again, so that
    /// streaming replicas read the video again, and has a CDN purge a video that became private. Workers remove its copies from the chunk
    /// store by themselves.
    /// </summary>
    public static async Task VisibilityChangedAsync(this LifecycleTransaction transaction, LockedVideo video, CancellationToken ct)
    {
        if (VideoLifecycle.IsVisible(video.State))
        {
            await transaction.PublishAsync(video, reason: null, ct);
            await transaction.SweepAsync(video.Id, ct);
        }
    }
}
