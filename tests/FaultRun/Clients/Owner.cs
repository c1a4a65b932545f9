using System.Collections.Concurrent;
using System.Text.Json.Nodes;

namespace FaultRun.Clients;

/// <summary>Takes videos through their life: uploads and plays them, then keeps them, makes them private or deletes them.</summary>
internal sealed class Owner(Api api, Player player, History history)
{
    /// <summary>Taken in turns, so that a short run has each of them.</summary>
    private static readonly Hiding?[] _fates = [Hiding.Private, Hiding.Deleted, null];

    private readonly ConcurrentDictionary<string, Hiding?> _kept = new();
    private int _played = -1;

    public static string PathOf(string video) => $"/api/v1/videos/{video}";

    public static string TrashPathOf(string video) => $"/api/v1/trash/{video}";

    public async Task UploadAsync(Protocol protocol, Clip clip, bool withdraws)
    {
        var video = await new Uploader(api).UploadAsync(protocol, clip.Bytes);
        history.Add(new Acknowledged(video, protocol, clip.Frames));
        if (withdraws)
        {
            await Wait.SecondsAsync(2);
            await player.PlayEarlyAsync(video);
            await HideAsync(video, Hiding.Withdrawn);
            return;
        }

        await FollowAsync(video);
    }

    /// <summary>Uploads a video that is private from the start, so that no cache can serve it without a token.</summary>
    public async Task<string> UploadPrivateAsync(Clip clip, Protocol protocol = Protocol.Parts)
    {
        Uploader uploader = new(api);
        var video =
            protocol == Protocol.Recording
                ? await uploader.UploadAsync(protocol, clip.Bytes)
                : await uploader.UploadWithTokenAsync(protocol, clip.Bytes, new { visibility = "private" });
        history.Add(new Acknowledged(video, protocol, clip.Frames));
        KeepPrivate(video);
        await (await BecomesReadyAsync(video) ? DecodeAsync(video) : throw new InvalidDataException($"{video} has failed."));
        return video;
    }

    public void KeepPrivate(string video) => _kept[video] = Hiding.Private;

    public async Task DecodeAsync(string video) =>
        await player.DecodeAsync(video, _kept.GetValueOrDefault(video) is null ? "" : $"?token={await TokenAsync(video)}");

    /// <summary>Plays the newest version when it is finished. If an edit was lost, that has the wrong frames.</summary>
    public async Task PlayNewestAsync(string video)
    {
        JsonNode newest = null!;
        await Wait.ForAsync($"the newest version of {video}", async () =>
        {
            newest = (await api.SendAsync(HttpMethod.Get, $"{PathOf(video)}/versions")).Expect(200).Json["versions"]![0]!;
            return $"{newest["status"]}" != "processing";
        });
        if ($"{newest["status"]}" != "current")
        {
            throw new InvalidDataException($"The edit of {video} ended as {newest.ToJsonString()}");
        }

        player.ExpectVersion(video, (int)newest["version"]!);
        await DecodeAsync(video);
    }

    /// <summary>Deletes a video that may not exist, and takes it out of the trash.</summary>
    public async Task EraseAsync(string video)
    {
        await api.SendAsync(HttpMethod.Delete, PathOf(video));
        await api.SendAsync(HttpMethod.Delete, TrashPathOf(video));
    }

    /// <summary>Waits until the recording of a stream that has ended is a video, and treats it as an upload.</summary>
    public async Task FollowRecordingAsync(string video)
    {
        await Wait.ForAsync($"the recording {video}", async () => (await api.SendAsync(HttpMethod.Get, PathOf(video))).Status != 404);
        await FollowAsync(video);
    }

    /// <summary>Decodes again what was not deleted, to show that later faults did not damage it.</summary>
    public Task ReplayAsync() => Parallel.ForEachAsync(_kept, async (kept, _) =>
        {
            history.Add(new StatusSeen(kept.Key, await StatusAsync(kept.Key)));
            await DecodeAsync(kept.Key);
        });

    /// <summary>Deletes only videos that a client knows. A duplicate that a retry has created therefore stays in the bucket.</summary>
    public Task DeleteKeptAsync(Hiding? fate) =>
        Parallel.ForEachAsync(_kept.Where(kept => kept.Value == fate), async (kept, _) => await HideAsync(kept.Key, Hiding.Deleted));

    /// <param name="edit">Runs after the video has been played, and before it meets its fate.</param>
    public async Task FollowAsync(string video, Func<Task>? edit = null)
    {
        if (!await BecomesReadyAsync(video))
        {
            return;
        }

        await player.DecodeAsync(video);
        await (edit is null ? Task.CompletedTask : history.AttemptAsync("editor", edit));
        var fate = _fates[Interlocked.Increment(ref _played) % _fates.Length];
        await (fate is { } how ? HideAsync(video, how) : Task.CompletedTask);
        if (fate != Hiding.Deleted)
        {
            _kept[video] = fate;
        }
    }

    private async Task<bool> BecomesReadyAsync(string video)
    {
        string? last = null;
        await Wait.ForAsync($"the processing of {video}", async () =>
        {
            var status = await StatusAsync(video);
            if (status != last)
            {
                history.Add(new StatusSeen(video, last = status));
            }

            await (status == "processing" ? player.PlayEarlyAsync(video) : Task.CompletedTask);
            return status is "ready" or "failed";
        });
        return last == "ready";
    }

    private async Task<string> StatusAsync(string video) =>
        (await api.SendAsync(HttpMethod.Get, PathOf(video))).Expect(200).Field("status");

    private async Task<string> TokenAsync(string video) =>
        (await api.SendAsync(HttpMethod.Post, $"{PathOf(video)}/playback-tokens", new { })).Expect(200, 201).Field("token");

    private async Task HideAsync(string video, Hiding how)
    {
        if (how == Hiding.Private)
        {
            (await api.SendAsync(HttpMethod.Patch, PathOf(video), new { visibility = "private" })).Expect(200);
        }
        else
        {
            await api.DeleteAsync(PathOf(video));
        }

        history.Add(new Hidden(video, how));
        await (how == Hiding.Private ? Task.CompletedTask : api.DeleteAsync(TrashPathOf(video)));
    }
}
