using System.Text.Json;
using Lifecycle.Contracts;
using Lifecycle.Contracts.Jobs;
using Lifecycle.Contracts.Storage;
using Lifecycle.Contracts.Tasks;
using Lifecycle.Store.Objects;
using Lifecycle.Store.Tasks;
using Lifecycle.Store.Uploads;

namespace Lifecycle.Tests;

/// <summary>Steps that many tests share.</summary>
internal static class Steps
{
    /// <summary>Creates an uploaded video with a queued job. Its source exists only in the database.</summary>
    /// <param name="client">The sender's address, if the video has no owner.</param>
    public static async Task<Guid> UploadedAsync(this TestStore store, Guid? owner = null, string? client = null, string name = "a.mp4")
    {
        var uploads = store.Get<UploadStore>();
        var id = Guid.CreateVersion7();
        var token = await uploads.BeginAsync(id, owner, client, name, isPartial: false, use: null, Ct);
        Assert.Equal(TransitionOutcome.Moved, await uploads.BytesSentAsync(id, token, 10, new(new byte[32]), Ct));
        Assert.Equal(TransitionOutcome.Moved, await uploads.VerifiedAsync(id, Ct));
        Assert.Equal(TransitionOutcome.AlreadyThere, await uploads.VerifiedAsync(id, Ct));
        return id;
    }

    /// <summary>Creates a READY video. No other task may be runnable.</summary>
    public static async Task<Guid> ReadyAsync(this TestStore store)
    {
        var video = await store.UploadedAsync();
        await store.FinishAsync(await store.ClaimAsync());
        return video;
    }

    public static async Task<ClaimedTask> ClaimAsync(this TestStore store, string worker = "worker-0") =>
        (await store.Get<TaskQueue>().ClaimAsync(worker, ClaimRoom.Any, Ct)).Task
        ?? throw new InvalidOperationException("Nothing to claim.");

    /// <summary>Runs a job from this task to its end, in one worker.</summary>
    public static async Task FinishAsync(this TestStore store, ClaimedTask task, string media = "{}")
    {
        var outcomes = store.Get<TaskOutcomes>();

        // Both need the same length, or a host's reindexing corrects it at any moment.
        var seconds = JsonElement.Parse(media).TryGetProperty("durationSeconds", out var length) ? length.GetRawText() : "1";
        for (var next = task; ; next = await store.ClaimAsync())
        {
            Assert.Equal(task.JobId, next.JobId);
            switch (next.Kind)
            {
                case TaskKind.Plan:
                    await outcomes.CompletePlanAsync(next, "{}", PlannedWork.Of(1, audio: false), Ct);
                    break;
                case TaskKind.Finalize:
                    Assert.Equal(
                        RunEnd.Committed,
                        next.Job == JobKind.Ingest
                            ? await outcomes.CompleteFinalAsync(
                                next,
                                new($$"""{"version":1,"durationSeconds":{{seconds}},"video":[],"audio":[]}""", "{}", media),
                                Ct
                            )
                            : await outcomes.CompleteOutputAsync(next, """{"files":[],"durationSeconds":1,"width":2,"height":2}""", Ct)
                    );
                    return;
                default:
                    await outcomes.CompletePartAsync(next, "{}", null, Ct);
                    break;
            }
        }
    }

    /// <summary>Stores a file under a task's lease, as the task would.</summary>
    public static async Task<string> PutAsync(this TestStore store, ClaimedTask task, string name)
    {
        using TemporaryFile file = new(1000);
        var key = ObjectKeys.Output(task.VideoId, task.Version, task.LeaseToken, name);
        await store.Get<ObjectStore>().PutFileAsync(key, file.Path, "video/x-matroska", Ct);
        return key;
    }

    /// <summary>Returns a webhook's events in order.</summary>
    public static Task<List<string>> EventsAsync(this TestStore store, Guid webhook) =>
        store.QueryAsync("select event from webhook_deliveries where webhook_id = $1 order by id", row => row.GetString(0), webhook);
}
