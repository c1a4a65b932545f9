using System.Text.Json;
using System.Text.Json.Serialization;
using Lifecycle.Contracts.Live;
using Streaming.Api.Delivery;

namespace Streaming.Api.Live;

/// <summary>What a viewer's page shows.</summary>
/// <param name="State">scheduled, live, interrupted, ended, recorded, cancelled, or offline for a channel with nothing to show.</param>
/// <param name="StartTime">A stream's, or the announced time of a channel's next broadcast.</param>
/// <param name="StreamId">For a channel: its running broadcast, or else its last one.</param>
/// <param name="Manifest">What to play, with the request's token or entitlement. Absent if there is nothing.</param>
/// <param name="Poster">A channel's, with the request's token. Absent if it has none.</param>
public sealed record LiveStatusBody(
    string Title,
    string State,
    DateTime? StartTime,
    int Viewers,
    string? StreamId,
    string? Manifest,
    string? Poster
);

/// <summary>Serves the state of streams and channels, and a channel's permanent manifest address.</summary>
internal sealed class AudienceEndpoints(
    LiveAudience audience,
    ViewerTally viewers,
    PlaybackAccess access,
    IOptions<StreamingOptions> options,
    TimeProvider time
)
{
    private const int MaxCached = 2000;

    private static readonly TimeSpan _freshFor = TimeSpan.FromSeconds(1);
    private static readonly Caching _uncached = new("no-store", "0");

    private readonly Lock _gate = new();
    private readonly Dictionary<string, (long At, Task<(ShownChannel?, ShownStream?)> Read)> _reads = [];

    public void Map(IEndpointRouteBuilder stream, ParameterDoc entitlement) =>
        stream
            .MapRead("/status", StatusAsync)
            .Describe("getLiveStatus", "Get the title, the state and the viewer count of a live stream or a channel")
            .Note("`state` is scheduled, live, interrupted (after 10 s without input), ended, recorded, cancelled or offline.")
            .Note("`viewers` counts the pages that played in the last 20 s. A client can inflate it, so do not bill by it.")
            .Reads(entitlement, StreamingDocument.Token)
            .Query<long>("viewer", "A random number that a page sends every few seconds while it plays, to be counted.")
            .Returns<LiveStatusBody>(200, "At most a second old.")
            .WithExample("""{"title":"The launch","state":"live","viewers":12,"streamId":"launch","manifest":"/stream/launch/manifest"}""");

    public async Task RedirectAsync(HttpContext context)
    {
        switch (await FindAsync(context))
        {
            case { Manifest: { } manifest }:
                context.Response.Redirect(manifest);
                break;
            case not null:
                await Problems.NotReady.ToResult("Nothing is on air.", retryAfterSeconds: 3).ExecuteAsync(context);
                break;
        }
    }

    private async Task StatusAsync(HttpContext context)
    {
        if (await FindAsync(context) is not { } status)
        {
            return;
        }

        if (
            status is { State: "live" or "interrupted", StreamId: { } id }
            && long.TryParse(context.Request.Query["viewer"], out var viewer)
        )
        {
            viewers.See(id, viewer);
        }

        await PlainJson.Answer(status, LiveStatusJson.Default.LiveStatusBody).ExecuteAsync(context);
    }

    /// <returns><see langword="null"/> if the client may not see it. The response was then sent.</returns>
    private async Task<LiveStatusBody?> FindAsync(HttpContext context)
    {
        _uncached.WriteTo(context.Response.Headers);
        var (channel, stream) = await ReadAsync(context.RouteValue("id")).WaitAsync(context.RequestAborted);
        var query = stream is null ? null : await QueryAsync(context, stream.Resource);
        if ((channel is null ? query : await QueryAsync(context, channel.Resource)) is not { } own)
        {
            await Problems.UnknownVideo.ToResult().ExecuteAsync(context);
            return null;
        }

        var poster = ChannelIds.PosterPath(context.RouteValue("id"), channel?.PosterAt) is { } path ? path + own.Replace('?', '&') : null;
        if (stream is null || query is null)
        {
            return new(channel!.Title, channel.NextStartAt is null ? "offline" : "scheduled", channel.NextStartAt, 0, null, null, poster);
        }

        // A channel's announced time is over once a broadcast has begun near it.
        var start =
            channel is null ? stream.StartTime
            : channel.NextStartAt > stream.StartTime.AddHours(1) || channel.NextStartAt > time.GetUtcNow().UtcDateTime ? channel.NextStartAt
            : null;
        var manifest = stream switch
        {
            { State: "recorded" } => $"/stream/{stream.VideoId}/manifest{query}",
            { PrefersRecording: true } => $"/stream/{stream.VideoId}/manifest?seekable=1{query.Replace('?', '&')}",
            _ => stream.IsPlayable ? $"/stream/{stream.Id}/manifest{query}" : null,
        };
        return new(channel?.Title ?? stream.Title, stream.State, start, stream.Viewers, stream.Id, manifest, poster);
    }

    /// <returns>The credential for addresses, or <see langword="null"/> if the request lacks it.</returns>
    private async ValueTask<string?> QueryAsync(HttpContext context, AccessResource media) =>
        await access.WatchAsync(media, context.Request, context.RequestAborted) is { } viewer
            ? viewer.Grant?.Query ?? media.EntitlementQuery
            : null;

    /// <summary>All requests of a second share one read, also a failed one.</summary>
    private Task<(ShownChannel?, ShownStream?)> ReadAsync(string id)
    {
        lock (_gate)
        {
            if (!_reads.TryGetValue(id, out var last) || (last.Read.IsCompleted && time.GetElapsedTime(last.At) > _freshFor))
            {
                if (_reads.Count >= MaxCached)
                {
                    _reads.Clear();
                }

                _reads[id] = last = (time.GetTimestamp(), Task.Run(() => LoadAsync(id)));
            }

            return last.Read.WaitAsync(TimeSpan.FromSeconds(options.Value.PlaylistReadSeconds), time);
        }
    }

    private async Task<(ShownChannel?, ShownStream?)> LoadAsync(string id) =>
        (
            ChannelIds.IsValid(id) ? await audience.FindChannelAsync(id, CancellationToken.None) : null,
            await audience.FindStreamAsync(id, CancellationToken.None)
        );
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(LiveStatusBody))]
internal sealed partial class LiveStatusJson : JsonSerializerContext;
