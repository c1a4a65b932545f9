using System.Collections.Concurrent;

namespace FaultRun.Clients;

/// <summary>Shares private videos with a guest, who plays them. After the revocation, the guest keeps repeating those requests.</summary>
internal sealed class Sharer(Api api, Api guest, string guestId, Api anonymous, History history)
{
    private readonly ConcurrentQueue<Use> _revoked = new();

    public async Task GrantAsync(string video)
    {
        var path = $"{Owner.PathOf(video)}/access/{guestId}";
        var settled = await api.ChangeAsync(HttpMethod.Put, path, 200, new { role = "viewer" });
        var uses = await PlayAsync(ShareKind.Grant, new(path, guest, new(api.Gateway, $"/api/v1/public/videos/{video}")));
        await settled; // an attempt that arrived after the revocation would rightly grant access again
        await api.DeleteAsync(path);
        Revoked(uses);
    }

    public Task LinkAsync(string video) => LinkAsync(video, api, ShareKind.Link, api.DeleteAsync);

    /// <summary>A retry can create a second link, whose secret no client learns.</summary>
    /// <param name="end">Gets the link's path, and must end its access.</param>
    public async Task LinkAsync(string video, Api owner, ShareKind kind, Func<string, Task> end)
    {
        var link = (await owner.SendAsync(HttpMethod.Post, "/api/v1/share-links", new { video_id = video })).Expect(201);
        var (path, secret) = ($"/api/v1/share-links/{link.Field("id")}", link.Field("url").Split('#')[1]);
        var uses = await PlayAsync(kind, new(path, anonymous, new(api.Gateway, "/api/v1/public/shared"), secret));
        await end(path);
        Revoked(uses);
    }

    public Task RevisitAsync(Random random) =>
        _revoked.ToArray() is { Length: > 0 } uses ? TryAsync(uses[random.Next(uses.Length)]) : Task.CompletedTask;

    public Task RevisitAllAsync() => Parallel.ForEachAsync(_revoked, async (use, _) => await SendAsync(use));

    private async Task<List<Use>> PlayAsync(ShareKind kind, Use opening)
    {
        history.Add(new AccessGiven(opening.Share, kind));
        List<Use> uses = [opening];
        var opened = (await SendAsync(opening)).Expect(200).Json;
        Uri manifest = new(api.Gateway, $"{(opened["video"] ?? opened)["playback"]!["hls"]}");
        var track = new Playlist(manifest, await LoadAsync(manifest)).Tracks.First();
        await LoadAsync(new Playlist(track, await LoadAsync(track)).Items.First());
        return uses;

        async Task<string> LoadAsync(Uri address)
        {
            uses.Add(new(opening.Share, anonymous, address));
            return (await SendAsync(uses[^1])).Expect(200).Text;
        }
    }

    private void Revoked(List<Use> uses)
    {
        history.Add(new AccessRevoked(uses[0].Share));
        uses.ForEach(_revoked.Enqueue);
    }

    private Task<Reply> SendAsync(Use use) => Wait.ForResultAsync(use.Address.AbsolutePath, () => TryAsync(use));

    private async Task<Reply?> TryAsync(Use use)
    {
        HttpRequestMessage request = new(HttpMethod.Get, use.Address);
        if (use.Secret is not null)
        {
            request.Headers.Add("X-Share-Link", use.Secret);
        }

        var sentAt = history.Now;
        var reply = await use.Client.TryAsync(request);
        if (reply is not null)
        {
            history.Add(new AccessUsed(use.Share, use.Address.AbsolutePath, sentAt, reply.Status));
        }

        return reply;
    }

    private sealed record Use(string Share, Api Client, Uri Address, string? Secret = null);
}
