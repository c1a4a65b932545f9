using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Testing.Media;

namespace AppHost.Tests.Deployments;

/// <summary>A live stream of an account, to which ffmpeg pushes a test picture until this is disposed.</summary>
internal sealed class Broadcast : IDisposable
{
    private const int MaxSeconds = 3600;

    private static readonly TimeSpan _startsWithin = TimeSpan.FromMinutes(1);

    private readonly Process _ffmpeg;

    private Broadcast(string id, Process ffmpeg) => (Id, _ffmpeg) = (id, ffmpeg);

    public string Id { get; }

    /// <param name="ingest">The platform's address for broadcasters.</param>
    public static async Task<Broadcast> StartAsync(PlatformAccount owner, string ingest)
    {
        var id = $"show-{Guid.NewGuid():N}"[..20];
        var startTime = TimeProvider.System.GetUtcNow().ToString("yyyy-MM-dd'T'HH:mm:ssK", CultureInfo.InvariantCulture);
        using var requested = await owner.Http.PostAsJsonAsync(
            "/streams",
            new
            {
                streamId = id,
                title = "A show",
                startTime,
                ingestEndpoints = new[] { new { protocol = "rtmp", url = $"{ingest}/{id}" } },
            },
            Ct
        );
        Assert.Equal(HttpStatusCode.Accepted, requested.StatusCode);
        var stream = await Poll.UntilAsync(
            () => ReadAsync(owner, id),
            stream => stream.GetProperty("workflow").GetProperty("state").GetString() == "AwaitLifecycleConfirmation",
            _startsWithin,
            $"an encoder for {id}"
        );
        return new(
            id,
            Process.Start(
                "ffmpeg",
                [
                    .. "-nostdin -v quiet -re".Split(' '),
                    .. Sources.Inputs(Sources.Picture("25", MaxSeconds), Sources.Sine(MaxSeconds)),
                    .. "-c:v libx264 -preset ultrafast -pix_fmt yuv420p -g 50 -c:a aac -f flv".Split(' '),
                    stream.GetProperty("ingest").GetProperty("pushUrl").GetString()!,
                ]
            )
        );
    }

    /// <summary>Returns the stream as its owner sees it.</summary>
    public static async Task<JsonElement> ReadAsync(PlatformAccount owner, string id)
    {
        using var answer = await owner.Http.GetAsync($"/streams/{id}", Ct);
        return await answer.JsonAsync();
    }

    public void Dispose()
    {
        _ffmpeg.Kill(); // does nothing if it has ended
        _ffmpeg.Dispose();
    }
}
