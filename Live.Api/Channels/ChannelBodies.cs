using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Live.Api.Ingest;
using Live.Api.Streams;
using static Lifecycle.Store.Live.StreamTransitions;

namespace Live.Api.Channels;

/// <summary>A new channel needs a title. In a change, absent fields stay as they are.</summary>
/// <param name="Visibility">Of its broadcasts and their recordings. By default unlisted.</param>
/// <param name="ReconnectSeconds">A push within this time continues the last broadcast. By default 60.</param>
/// <param name="Slots">How many worker slots a broadcast asks for. By default 1.</param>
/// <param name="Passthrough">Whether suitable H.264 becomes the top rendition unchanged. By default true.</param>
/// <param name="Rehearsal">Whether only the owner sees pushes. A change ends the running broadcast.</param>
/// <param name="PlaylistId">One of the owner's, to which recordings are added. Null removes it.</param>
/// <param name="NextStartAt">The time that viewers are shown. Null removes it.</param>
/// <param name="TimeZone">An IANA name such as Europe/Berlin. Titles then have the local date and time. Null removes it.</param>
/// <param name="PrivateRecordings">Whether only the owner sees a recording, until its visibility is changed. By default false.</param>
public sealed record ChannelRequest(
    [property: Length(1, ChannelFields.MaxTitle)] string? Title,
    string? Visibility,
    string? Latency,
    [property: Range(1, ChannelFields.MaxReconnectSeconds)] int? ReconnectSeconds,
    [property: Range(1, ChannelFields.MaxSlots)] int? Slots,
    bool? Passthrough,
    bool? Rehearsal,
    Guid? PlaylistId,
    string? NextStartAt,
    string? TimeZone,
    bool? PrivateRecordings
);

/// <param name="PushUrl">With the key. Absent if the platform has no ingest.</param>
/// <param name="PlaybackUrl">Redirects to the running broadcast, or else to the last one.</param>
/// <param name="Refusal">Why the last push with the right key started no broadcast.</param>
/// <param name="Broadcast">The running broadcast, or else the last one.</param>
/// <param name="Role">editor for an editor, who gets no key and no broadcast. Otherwise absent.</param>
public sealed record ChannelBody(
    string Id,
    string Title,
    string Visibility,
    string Latency,
    int ReconnectSeconds,
    int Slots,
    bool Passthrough,
    bool Rehearsal,
    Guid? PlaylistId,
    string? NextStartAt,
    string CreatedAt,
    string? PushUrl,
    PushAddresses? PushUrls,
    string PageUrl,
    string EmbedUrl,
    string PlaybackUrl,
    string? Refusal,
    StreamBody? Broadcast,
    string? TimeZone,
    bool PrivateRecordings,
    string? PosterUrl,
    string? Role = null
);

public sealed record ChannelsBody(IReadOnlyList<ChannelBody> Channels);

/// <summary>Shows channels to their owners.</summary>
internal sealed class ChannelBodies(StreamKeys keys, StreamStore streams, StreamBodies bodies, IOptions<PushOptions> push)
{
    public async ValueTask<ChannelBody> OfAsync(LiveChannel channel, CancellationToken ct)
    {
        var (id, s, pushUrl) = (channel.Id, channel.Settings, keys.PushUrlOf(channel.Id, channel.KeySalt));
        return new(
            id,
            s.Title,
            s.Visibility.Name(),
            s.Latency,
            s.ReconnectSeconds,
            s.Slots,
            s.Passthrough,
            s.Rehearsal,
            s.PlaylistId,
            s.NextStartAt is { } next ? Timestamp(next) : null,
            Timestamp(channel.CreatedAt),
            pushUrl,
            push.Value.AlternativesTo(pushUrl),
            $"/live/{id}",
            $"/embed/{id}",
            $"/stream/{id}/manifest",
            channel.Refusal,
            (await BroadcastsAsync(id, null, 1, ct)).Streams is [var last] ? last : null,
            s.TimeZone,
            s.PrivateRecordings,
            ChannelIds.PosterPath(id, channel.PosterAt)
        );
    }

    public async Task<ChannelBody> ForAsync(Principal caller, LiveChannel channel, CancellationToken ct)
    {
        var body = await OfAsync(channel, ct);
        return caller.May(AccessAction.Manage, channel.Resource)
            ? body
            : body with
            {
                PushUrl = null,
                PushUrls = null,
                Refusal = null,
                Broadcast = null,
                Role = caller.Role?.Name(),
            };
    }

    public async Task<StreamsBody> BroadcastsAsync(string channelId, string? after, int count, CancellationToken ct)
    {
        var rows = await streams.ListAsync(new(All: true, null, channelId), after, count + 1, ct);
        return new([.. rows.Take(count).Select(stream => bodies.Of(stream, null))], rows.Count > count ? rows[count - 1].Id : null);
    }
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(ChannelsBody))]
internal sealed partial class ChannelBodyJson : JsonSerializerContext;
