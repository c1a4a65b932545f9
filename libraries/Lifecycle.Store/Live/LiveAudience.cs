using Lifecycle.Store.Videos;

namespace Lifecycle.Store.Live;

/// <summary>A stream as its viewers may know it.</summary>
/// <param name="State">scheduled, live, interrupted, ended, recorded or cancelled.</param>
/// <param name="IsPlayable">Whether its manifest leads to live segments or to the recording.</param>
/// <param name="PrefersRecording">Whether the unfinished recording can be played, and has much that the live segments lack.</param>
public sealed record ShownStream(
    string Id,
    string Title,
    DateTime StartTime,
    string State,
    bool IsPlayable,
    Guid VideoId,
    int Viewers,
    AccessResource Resource,
    bool PrefersRecording
);

public sealed record ShownChannel(string Title, DateTime? NextStartAt, AccessResource Resource, DateTime? PosterAt);

/// <summary>A public broadcast that is live.</summary>
/// <param name="Id">Its channel's, or else its stream's: the page is <c>/live/ID</c>.</param>
public sealed record PublicBroadcast(string Id, string Title, DateTimeOffset LiveAt, int Viewers);

/// <summary>Reads streams and channels for their viewers' pages, and counts these viewers.</summary>
public sealed class LiveAudience(LifecycleDatabase database)
{
    private const string Recently = "now() - interval '20 s'";
    private const string Viewers = $"(select count(*)::int from live_viewers w where w.stream_id = s.id and w.seen_at > {Recently})";

    /// <summary>Metadata can be relied on once the stream is persisted, which is long before a scheduled one has an entitlement.</summary>
    private const string StreamSql = $"""
        select s.id, s.title, s.start_time,
            case when v.state = 'READY' then 'recorded'
                when s.status = 'FAILED' and coalesce(l.generation, 0) = 0 and v.id is null and l.state is distinct from 'recording'
                    then 'cancelled'
                when s.status in ('COMPLETE', 'FAILED') then 'ended'
                when coalesce(l.generation, 0) = 0 then 'scheduled'
                when l.input_at < now() - interval '10 s' then 'interrupted' else 'live' end as state,
            (v.state = 'READY' or s.playback_at is not null and exists (select from live_segments where stream_id = s.id)) is true
                as is_playable,
            s.video_id, {Viewers} as viewers, {AccessSql.Stream} || coalesce(s.entitlement, s.metadata ->> 'entitlement') as resource,
            ((v.probe ->> 'durationSeconds')::float8 > l.media_milliseconds / 1000 + 10 and {VideoStore.IsSeekableSql}) is true
                as prefers_recording
        from streams s left join live_sessions l on l.stream_id = s.id left join videos v on v.id = s.video_id
        where s.taken_down_at is null and coalesce(s.persisted_at, s.playback_at) is not null and v.state is distinct from 'DELETED'
        """;

    /// <summary>Skips what its viewers cannot see. Anyone can find a public channel, so it skips unlisted recordings too.</summary>
    private const string LatestOfChannelSql = $"""
        {StreamSql} and s.channel_id = $1 and not s.is_rehearsal and (l.generation > 0 or v.id is not null)
            and case (select visibility from channels where id = $1) when 'private' then {AccessSql.Channel} is not null
                when 'public' then {AccessSql.StreamVisibility} <> 'private' and v.privacy is distinct from 'unlisted'
                else {AccessSql.StreamVisibility} <> 'private' end
        order by s.accepted_at desc limit 1
        """;

    /// <summary>Reads a stream, or a channel's latest broadcast that was shown.</summary>
    public Task<ShownStream?> FindStreamAsync(string id, CancellationToken ct) =>
        database.Source.FirstAsync(
            ChannelIds.IsValid(id) ? LatestOfChannelSql : $"{StreamSql} and s.id = $1",
            [id],
            row => row.Map(rows => rows.GetRowParser<ShownStream>()),
            ct
        );

    /// <summary>An announced time is still shown for an hour, because broadcasts start late.</summary>
    public Task<ShownChannel?> FindChannelAsync(string id, CancellationToken ct) =>
        database.Source.FirstAsync(
            """
            select title, case when next_start_at > now() - interval '1 hour' then next_start_at end, visibility, owner_id, poster_at
            from channels where id = $1
            """,
            [id],
            row => new ShownChannel(
                row.GetString(0),
                row.GetNullable<DateTime?>(1),
                new(row.GetGuid(3), VisibilityNames.Of(row.GetString(2)), id),
                row.GetNullable<DateTime?>(4)
            ),
            ct
        );

    public Task<Guid?> OwnerOfAsync(string id, CancellationToken ct) =>
        database.Source.ScalarAsync<Guid?>(
            $"select owner_id from {(ChannelIds.IsValid(id) ? "channels" : "streams")} where id = $1",
            [id],
            ct
        );

    public Task<List<PublicBroadcast>> ListPublicAsync(CancellationToken ct) =>
        database.Source.ListAsync(
            $"""
            select coalesce(c.id, s.id), coalesce(c.title, s.title), s.live_at, {Viewers}
            from streams s join live_sessions l on l.stream_id = s.id left join channels c on c.id = s.channel_id
            where s.status = 'LIVE' and s.metadata ->> 'visibility' = any($1) and s.playback_at is not null and s.entitlement is null
                and l.generation > 0 and l.input_at > {Recently}
            order by s.live_at desc limit 24
            """,
            [Array.ConvertAll(Principal.Anonymous.Findable(), VisibilityNames.Name)],
            row => new PublicBroadcast(row.GetString(0), row.GetString(1), row.GetFieldValue<DateTimeOffset>(2), row.GetInt32(3)),
            ct
        );

    /// <summary>Rows are locked in order, and old ones only if they are free, because replicas see the same viewers.</summary>
    public async Task SeeAsync(IReadOnlyCollection<(string StreamId, long Viewer)> seen, CancellationToken ct)
    {
        await database.Source.ExecuteAsync(
            """
            insert into live_viewers (stream_id, viewer) select * from unnest($1, $2) order by 1, 2
            on conflict (stream_id, viewer) do update set seen_at = now()
            """,
            [seen.Select(each => each.StreamId).ToArray(), seen.Select(each => each.Viewer).ToArray()],
            ct
        );
        await database.Source.ExecuteAsync(
            $"""
            delete from live_viewers
            where ctid = any(array(select ctid from live_viewers where seen_at < {Recently} for update skip locked))
            """,
            [],
            ct
        );
    }
}
