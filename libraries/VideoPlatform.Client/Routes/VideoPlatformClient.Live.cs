namespace VideoPlatform.Client;

public sealed partial class VideoPlatformClient
{
    public Task CreateStreamAsync(
        string streamId,
        string title,
        DateTimeOffset startTime,
        IReadOnlyList<LiveEndpoint> ingestEndpoints,
        IReadOnlyDictionary<string, string>? metadata = null,
        CancellationToken ct = default
    ) =>
        RunAsync(
            new(
                Post,
                "/streams",
                new
                {
                    streamId,
                    title,
                    startTime,
                    ingestEndpoints,
                    metadata,
                }
            )
            {
                IsRepeatable = true,
            },
            ct
        );

    /// <summary>COMPLETE ends a live stream, and FAILED cancels one.</summary>
    public Task ReportStreamStatusAsync(string streamId, string status, string? reason = null, CancellationToken ct = default) =>
        RunAsync(
            new(
                Put,
                "/streams",
                new
                {
                    streamId,
                    status,
                    reason,
                }
            ),
            ct
        );

    public IAsyncEnumerable<LiveStreamInfo> ListStreamsAsync(CancellationToken ct = default) =>
        PagesAsync<LiveStreamInfo>("/streams", "streams", ct);

    public Task<LiveStreamInfo> GetStreamAsync(string streamId, CancellationToken ct = default) =>
        SendAsync<LiveStreamInfo>(new(Get, $"/streams/{Segment(streamId)}"), ct);

    /// <summary>Reads a stream or a channel as its viewers see it.</summary>
    public Task<LiveStatus> GetLiveStatusAsync(
        string id,
        string? token = null,
        string? entitlement = null,
        CancellationToken ct = default
    ) => SendAsync<LiveStatus>(new(Get, WithQuery($"/stream/{Segment(id)}/status", new { token, entitlement })), ct);

    /// <summary>Creates a token for a private stream or channel.</summary>
    public Task<IssuedPlaybackToken> CreateLiveTokenAsync(string id, PlaybackLimits? limits = null, CancellationToken ct = default) =>
        SendAsync<IssuedPlaybackToken>(
            new(Post, $"/api/v1/streams/{Segment(id)}/playback-tokens", limits ?? new()) { IsRepeatable = true },
            ct
        );

    public Task<IReadOnlyList<BroadcastInfo>> ListPublicBroadcastsAsync(CancellationToken ct = default) =>
        ListAsync<BroadcastInfo>(new(Get, "/api/v1/public/broadcasts"), "broadcasts", ct);

    public Task<ChannelInfo> CreateChannelAsync(ChannelEdit channel, CancellationToken ct = default) =>
        SendAsync<ChannelInfo>(new(Post, "/api/v1/channels", channel), ct);

    public Task<IReadOnlyList<ChannelInfo>> ListChannelsAsync(CancellationToken ct = default) =>
        ListAsync<ChannelInfo>(new(Get, "/api/v1/channels"), "channels", ct);

    public Task<ChannelInfo> GetChannelAsync(string channelId, CancellationToken ct = default) =>
        SendAsync<ChannelInfo>(new(Get, $"/api/v1/channels/{Segment(channelId)}"), ct);

    /// <summary>Reads a channel that is shared with the account.</summary>
    public Task<SharedChannel> GetSharedChannelAsync(string channelId, CancellationToken ct = default) =>
        SendAsync<SharedChannel>(new(Get, $"/api/v1/public/channels/{Segment(channelId)}"), ct);

    public Task<ChannelInfo> UpdateChannelAsync(string channelId, ChannelEdit edit, CancellationToken ct = default) =>
        SendAsync<ChannelInfo>(new(Patch, $"/api/v1/channels/{Segment(channelId)}", edit), ct);

    public Task DeleteChannelAsync(string channelId, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/channels/{Segment(channelId)}"), ct);

    public Task<ChannelInfo> RotateChannelKeyAsync(string channelId, CancellationToken ct = default) =>
        SendAsync<ChannelInfo>(new(Post, $"/api/v1/channels/{Segment(channelId)}/rotate-key") { IsRepeatable = true }, ct);

    public Task PutChannelPosterAsync(string channelId, byte[] image, CancellationToken ct = default) =>
        RunAsync(new(Put, $"/api/v1/channels/{Segment(channelId)}/poster", new ByteArrayContent(image)), ct);

    public Task DownloadChannelPosterAsync(string channelId, Stream to, CancellationToken ct = default) =>
        DownloadWholeAsync($"/api/v1/public/channels/{Segment(channelId)}/poster", to, ct);

    public Task DeleteChannelPosterAsync(string channelId, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"/api/v1/channels/{Segment(channelId)}/poster"), ct);

    public Task<ChannelInfo> EndBroadcastAsync(string channelId, CancellationToken ct = default) =>
        SendAsync<ChannelInfo>(new(Post, $"/api/v1/channels/{Segment(channelId)}/end"), ct);

    public IAsyncEnumerable<LiveStreamInfo> ListBroadcastsAsync(string channelId, CancellationToken ct = default) =>
        PagesAsync<LiveStreamInfo>($"/api/v1/channels/{Segment(channelId)}/broadcasts", "streams", ct);

    /// <summary>Adds a target to a stream or a channel.</summary>
    public Task<RestreamInfo> AddRestreamAsync(string id, Uri url, string key, string? name = null, CancellationToken ct = default) =>
        SendAsync<RestreamInfo>(
            new(
                Post,
                RestreamsOf(id),
                new
                {
                    url,
                    key,
                    name,
                }
            ),
            ct
        );

    public Task<IReadOnlyList<RestreamInfo>> ListRestreamsAsync(string id, CancellationToken ct = default) =>
        ListAsync<RestreamInfo>(new(Get, RestreamsOf(id)), "restreams", ct);

    public Task<RestreamInfo> UpdateRestreamAsync(
        string id,
        Guid targetId,
        bool? enabled = null,
        string? key = null,
        string? name = null,
        CancellationToken ct = default
    ) =>
        SendAsync<RestreamInfo>(
            new(
                Patch,
                $"{RestreamsOf(id)}/{targetId}",
                new
                {
                    enabled,
                    key,
                    name,
                }
            ),
            ct
        );

    public Task DeleteRestreamAsync(string id, Guid targetId, CancellationToken ct = default) =>
        RunAsync(new(Delete, $"{RestreamsOf(id)}/{targetId}"), ct);

    private static string RestreamsOf(string id) =>
        $"{(id.StartsWith("ch_", StringComparison.Ordinal) ? "/api/v1/channels" : "/streams")}/{Segment(id)}/restreams";
}
