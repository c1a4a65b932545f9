namespace FaultRun.Clients;

/// <summary>Does with private videos what happens to them over the years. None of it may change a frame.</summary>
internal sealed class Keeper(Api api, Owner owner, History history)
{
    /// <param name="clip">Must get two renditions.</param>
    public async Task ArchiveAsync(Clip clip)
    {
        var video = await owner.UploadPrivateAsync(clip);
        var path = $"{Owner.PathOf(video)}/archive";
        var settled = await api.ChangeAsync(HttpMethod.Post, path, 202);
        await FollowAsync(EditKind.Archive, isArchived: true);
        await settled;
        await api.ChangeAsync(HttpMethod.Delete, path, 202);
        await FollowAsync(EditKind.Unarchive, isArchived: false);

        async Task FollowAsync(EditKind kind, bool isArchived)
        {
            history.Add(Unchanged(video, kind, clip));
            await Wait.ForAsync($"{kind} of {video}", async () =>
                ((bool?)(await api.SendAsync(HttpMethod.Get, Owner.PathOf(video))).Expect(200).Json["is_archived"] ?? false) == isArchived
            );
            await owner.PlayNewestAsync(video);
        }
    }

    public async Task TrashAndRestoreAsync(Clip clip)
    {
        var video = await owner.UploadPrivateAsync(clip);
        await await api.ChangeAsync(HttpMethod.Delete, Owner.PathOf(video), 204);
        (await api.SendAsync(HttpMethod.Get, Owner.PathOf(video))).Expect(404);
        var settled = await api.ChangeAsync(HttpMethod.Post, $"{Owner.TrashPathOf(video)}/restore", 204);
        history.Add(Unchanged(video, EditKind.RestoreFromTrash, clip));
        await owner.PlayNewestAsync(video);
        await settled;
    }

    /// <summary>Takes over a video that the leaver has shared with a link.</summary>
    public async Task TakeOverAsync(Clip clip, Handover handover, Sharer sharer)
    {
        var video = await handover.LeaversVideos.UploadPrivateAsync(clip);
        var settled = Task.CompletedTask;
        await sharer.LinkAsync(video, handover.Leaver, ShareKind.LinkOfLeaver, async _ =>
            settled = await handover.Admin.ChangeAsync(
                HttpMethod.Post,
                $"/api/v1/users/{handover.LeaverId}/transfer",
                200,
                new { to = handover.HeirsEmail }
            )
        );
        (await handover.Leaver.SendAsync(HttpMethod.Get, Owner.PathOf(video))).Expect(404);
        owner.KeepPrivate(video);
        history.Add(Unchanged(video, EditKind.Handover, clip));
        await owner.PlayNewestAsync(video);
        await settled; // a late attempt would take the next video too early
    }

    private static Edited Unchanged(string video, EditKind kind, Clip clip) => new(video, kind, clip.FirstFrame, clip.Frames);
}

internal sealed record Handover(Api Admin, Api Leaver, string LeaverId, Owner LeaversVideos, string HeirsEmail);
