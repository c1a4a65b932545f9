using System.Collections.Concurrent;
using System.Net.Http.Json;

namespace FaultRun.Clients;

/// <summary>Shares private videos with a guest, who plays them. After the revocation, the guest keeps repeating those requests.</summary>
internal sealed class Sharer(Api api, Api guest, string guestId, Api anonymous, History history)
{
    /// <summary>Longer than a freeze or a cut, with TCP's retransmission, holds up a request.</summary>
    private const double LateRequestSeconds = 60;

    private readonly ConcurrentQueue<Use> _revoked = new();

    public async Task GrantAsync(string video)
    {
        var (path, attempts) = ($"{Owner.PathOf(video)}/access/{guestId}", 0);
        var granted = await api.SendAsync(() =>
        {
            attempts++;
            return new(HttpMethod.Put, path) { Content = JsonContent.Create(new { role = "viewer" }) };
        });
        granted.Expect(200);
        var uses = await PlayAsync(ShareKind.Grant, new(path, guest, new(api.Gateway, $"/api/v1/public/videos/{video}")));

        // An attempt that arrived after the revocation would rightly grant access again.
        await Wait.SecondsAsync(attempts > 1 ? LateRequestSeconds : 0);
        await RevokeAsync(path, uses);
    }

    /// <summary>A retry can create a second link, whose secret no client learns.</summary>
    public async Task LinkAsync(string video)
    {
        var link = (await api.SendAsync(HttpMethod.Post, "/api/v1/share-links", new { video_id = video })).Expect(201);
        var (path, secret) = ($"/api/v1/share-links/{link.Field("id")}", link.Field("url").Split('#')[1]);
        await RevokeAsync(path, await PlayAsync(ShareKind.Link, new(path, anonymous, new(api.Gateway, "/api/v1/public/shared"), secret)));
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

    private async Task RevokeAsync(string path, List<Use> uses)
    {
        await api.DeleteAsync(path);
        history.Add(new AccessRevoked(path));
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
