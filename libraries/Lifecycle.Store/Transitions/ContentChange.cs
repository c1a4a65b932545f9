using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Webhooks;

namespace Lifecycle.Store.Transitions;

public static class ContentChange
{
    /// <summary>
    /// Must follow every change to a video's tracks, poster or served version, in the same transaction. Streaming replicas read the video
    /// again, and the owner's event streams and webhooks report it. Does nothing for a video that clients cannot see.
    /// </summary>
    public static async Task ContentChangedAsync(this LifecycleTransaction transaction, LockedVideo video, CancellationToken ct)
    {
        if (!VideoLifecycle.IsVisible(video.State))
        {
            return;
        }

        await transaction.Connection.ExecuteAsync(
            "update videos set revision = revision + 1, updated_at = now() where id = $1",
            [video.Id],
            ct
        );
        await transaction.PublishAsync(video, reason: null, ct);
        await VideoIndex.KeepAsync(transaction.Connection, [video.Id], ct);
        await WebhookOutbox.VideoChangedAsync(transaction, video.Id, WebhookEvents.VideoUpdated, video.State, null, ct);
    }
}
