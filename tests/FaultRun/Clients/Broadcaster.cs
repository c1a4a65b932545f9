using System.Text.Json.Nodes;

namespace FaultRun.Clients;

/// <summary>Pushes a live stream with ffmpeg, connects again after each break as OBS does, and watches the stream.</summary>
internal sealed class Broadcaster(Api api, Player player, History history, string ingest, Clip clip)
{
    private static readonly TimeSpan _afterFirstSegment = TimeSpan.FromSeconds(90);

    /// <param name="ending">Ends the broadcast early.</param>
    /// <returns>The id of the recording. It need not become a video unless the viewer saw a segment.</returns>
    public async Task<(string Video, bool WasSeen)> BroadcastAsync(CancellationToken ending)
    {
        var id = $"show-{Guid.NewGuid():N}"[..20];
        var request = new
        {
            streamId = id,
            title = "A show",
            startTime = TimeProvider.System.GetUtcNow().ToString("yyyy-MM-dd'T'HH:mm:ssK"),
            ingestEndpoints = new[] { new { protocol = "rtmp", url = $"{ingest}/{id}" } },
        };
        (await api.SendAsync(HttpMethod.Post, "/streams", request)).Expect(202);
        var video = (await ReadAsync(id))["videoId"]!.ToString();
        using var over = CancellationTokenSource.CreateLinkedTokenSource(ending);
        var watching = WatchAsync(id, video, over);
        try
        {
            await PushAsync(id, over.Token);
        }
        finally
        {
            await over.CancelAsync();
        }

        var wasSeen = await watching;
        await Wait.ForAsync($"the end of {id}", () => TryEndAsync(id));
        return (video, wasSeen);
    }

    private static bool HasEnded(JsonNode stream) => stream["status"]!.ToString() is "COMPLETE" or "FAILED";

    private async Task PushAsync(string id, CancellationToken over)
    {
        while (!over.IsCancellationRequested && await ReadAsync(id) is var stream && !HasEnded(stream))
        {
            if (stream["ingest"]!["pushUrl"]?.ToString() is { } address)
            {
                string[] input = [.. "ffmpeg -nostdin -v error -re -stream_loop -1 -i".Split(' '), clip.Path];
                await Command.TryAsync([.. input, .. "-c copy -rw_timeout 15000000 -f flv".Split(' '), address], over);
            }

            await Wait.SecondsAsync(2);
        }
    }

    private async Task<bool> WatchAsync(string id, string video, CancellationTokenSource over)
    {
        var wasSeen = false;
        for (; !over.IsCancellationRequested; await Wait.SecondsAsync(2))
        {
            if (await player.PlayLiveAsync(id) && !wasSeen)
            {
                history.Add(new Acknowledged(video, Protocol.Broadcast, null));
                over.CancelAfter(_afterFirstSegment);
                wasSeen = true;
            }
        }

        return wasSeen;
    }

    private async Task<bool> TryEndAsync(string id)
    {
        var stream = await ReadAsync(id);
        if (!HasEnded(stream))
        {
            var status = stream["status"]!.ToString() == "LIVE" ? "COMPLETE" : "FAILED";
            (
                await api.SendAsync(
                    HttpMethod.Put,
                    "/streams",
                    new
                    {
                        streamId = id,
                        status,
                        reason = "The show is over.",
                    }
                )
            ).Expect(200, 409);
        }

        return HasEnded(stream);
    }

    private async Task<JsonNode> ReadAsync(string id)
    {
        var reply = (await api.SendAsync(HttpMethod.Get, $"/streams/{id}")).Expect(200);
        history.Add(new StatusSeen(id, reply.Field("status")));
        return reply.Json;
    }
}
