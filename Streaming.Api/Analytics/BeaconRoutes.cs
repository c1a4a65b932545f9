using System.Text.Json;
using Lifecycle.Store.Analytics;
using Streaming.Api.Videos;

namespace Streaming.Api.Analytics;

/// <summary>Accepts beacons from those who can watch the video. For a cached video, this reads and writes no store.</summary>
internal static class BeaconRoutes
{
    private const int MaxBytes = 2048;

    public static IServiceCollection AddBeacons(this IServiceCollection services) =>
        services
            .AddSingleton<ViewingStore>()
            .AddSingleton<BeaconBuffer>()
            .AddHostedService(provider => provider.GetRequiredService<BeaconBuffer>())
            .AddPeriodicService<BeaconBuffer>("viewing figures", _ => TimeSpan.FromSeconds(5), (buffer, ct) => buffer.FlushAsync(ct));

    /// <summary>An embed in a sandboxed frame has no origin. Any site can cause views anyway, by embedding the video.</summary>
    public static bool IsOpenToPages(HttpRequest request) => request.Path.Value?.EndsWith("/beacon", StringComparison.Ordinal) == true;

    public static void MapBeacons(this IEndpointRouteBuilder routes) =>
        routes
            .MapPost("/stream/{videoId}/beacon", ReceiveAsync)
            .Describe("sendBeacon", "Report what was played, for the owner's viewing figures")
            .Note("Send one at the first frame, every 15 s, and when the player is paused or left. Pages of any origin can send it.")
            .Note("An address can send ten times `Gateway:RequestsPerSecond`, together with its polls of a live status.")
            .Note("It has no cookie and no identifier, and the gateway's access log leaves it out.")
            .Reads(StreamingDocument.Token)
            .Takes<Beacon>("""{"startupMs":420,"watchedMs":15000,"rebuffers":1,"rebufferMs":800,"parts":[0,1,2],"version":1}""")
            .Returns(204, "It is counted. Do not repeat a beacon whose response was lost.")
            .Fails(Problems.MalformedBody, Problems.InvalidField, Problems.TooLarge, Problems.UnsupportedMediaType, Problems.Unavailable);

    private static async Task<IResult> ReceiveAsync(
        string videoId,
        HttpRequest request,
        VideoCache videos,
        PlaybackAccess access,
        BeaconBuffer buffer,
        UseRecorder uses,
        CancellationToken ct
    )
    {
        var found = Guid.TryParseExact(videoId, "D", out var id) ? await videos.FindAsync(id, ct) : VideoCache.Unknown;
        if (found.Resource is { } media && await access.WatchAsync(media, request, ct) is null)
        {
            return Problems.UnknownVideo.ToResult();
        }

        if (found.Problem is { StatusCode: not Status409Conflict } problem) // a video can be played before it is READY
        {
            return problem;
        }

        if (!request.HasJsonContentType())
        {
            return Problems.UnsupportedMediaType.ToResult("Send application/json.");
        }

        var body = new byte[MaxBytes + 1];
        var length = await request.Body.ReadAtLeastAsync(body, body.Length, throwOnEndOfStream: false, ct);
        if (length > MaxBytes)
        {
            return Problems.TooLarge.ToResult($"A beacon has at most {MaxBytes} bytes.");
        }

        if (Parse(body.AsSpan(0, length)) is not { } beacon)
        {
            return Problems.MalformedBody.ToResult("A beacon is a JSON object whose numbers are whole.");
        }

        if (!beacon.IsValid())
        {
            return Problems.InvalidField.ToResult(Beacon.Rule);
        }

        uses.Add(request, id, isPlayed: true);

        // A version that this replica does not know gets no row, because anyone can make one up.
        var served = found.Value?.From.Version ?? 1;
        return buffer.TryAdd(
            id,
            Math.Min(beacon.Version ?? served, served),
            beacon.Version > served ? beacon with { Parts = null } : beacon
        )
            ? TypedResults.NoContent()
            : Problems.Unavailable.ToResult();
    }

    private static Beacon? Parse(ReadOnlySpan<byte> json)
    {
        try
        {
            return JsonSerializer.Deserialize(json, BeaconJson.Default.Beacon);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
