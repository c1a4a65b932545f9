using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;

namespace VideoPlatform.Client;

public sealed partial class VideoPlatformClient
{
    /// <summary>Waits until the video is ready. Only the token limits the time.</summary>
    /// <exception cref="VideoPlatformException">It has failed, or was deleted.</exception>
    public async Task<Video> WaitForVideoAsync(Guid videoId, CancellationToken ct = default)
    {
        var video = await PollAsync(() => GetVideoAsync(videoId, ct), each => each.IsChanging, ct);
        return video.IsReady ? video : throw VideoPlatformException.Failed(video.Reason ?? $"The video is {video.Status}.");
    }

    /// <exception cref="VideoPlatformException">It has failed, or was cancelled.</exception>
    public async Task<Job> WaitForJobAsync(Guid jobId, CancellationToken ct = default)
    {
        var job = await PollAsync(() => GetJobAsync(jobId, ct), each => each.IsOpen, ct);
        return job.Status == "completed" ? job : throw VideoPlatformException.Failed(job.Error?.Reason ?? $"The job is {job.Status}.");
    }

    /// <returns>The id of the video, which is processed next.</returns>
    public async Task<Guid> WaitForImportAsync(Guid importId, CancellationToken ct = default)
    {
        var import = await PollAsync(() => GetImportAsync(importId, ct), each => each.IsOpen, ct);
        return import.VideoId ?? throw VideoPlatformException.Failed(import.Reason ?? $"The import is {import.Status}.");
    }

    /// <summary>Follows the account's videos, jobs and streams until the platform ends the connection, after 15 minutes.</summary>
    public async IAsyncEnumerable<AccountChange> FollowChangesAsync([EnumeratorCancellation] CancellationToken ct = default)
    {
        using var response = await SendAsync(new(Get, "/api/v1/events") { IsStreamed = true }, ct);
        await foreach (var item in SseParser.Create(await response.Content.ReadAsStreamAsync(ct)).EnumerateAsync(ct))
        {
            yield return JsonSerializer.Deserialize<AccountChange>(item.Data, WireJson.SnakeCase)! with
            {
                Kind = item.EventType,
            };
        }
    }

    private async Task<T> PollAsync<T>(Func<Task<T>> read, Func<T, bool> isOpen, CancellationToken ct)
    {
        for (var seconds = 0.25; ; seconds = Math.Min(1.3 * seconds, 5))
        {
            var current = await read();
            if (!isOpen(current))
            {
                return current;
            }

            await Task.Delay(TimeSpan.FromSeconds(seconds), _time, ct);
        }
    }
}
