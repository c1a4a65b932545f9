using VideoPlatform.Management.Progress;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Courses;

/// <param name="CoverId">A playlist's first video, or a channel's last recording.</param>
internal sealed record CourseSummary(int Lessons, int NewLessons, int Finished, Guid CoverId)
{
    public bool IsLive { get; init; }

    public string? Cover { get; init; }
}

/// <summary>Reads what the card of a course shows. It counts only videos that the caller can watch through that course.</summary>
internal sealed class CourseSummaries(LifecycleDatabase database, ListTokens tokens)
{
    /// <summary>In a course that asks the caller for completion, the ticks are those that its teachers see.</summary>
    private static readonly string _select = $"""
        with lessons (course, video_id, added_at, place, playlist_id) as (
            select l.id::text, e.video_id, e.added_at, array_position(l.video_ids, e.video_id), l.id
            from playlists l join playlist_entries e on e.playlist_id = l.id
            where l.id = any($2) and exists (select from playlist_videos where playlist_id = l.id and video_id = e.video_id offset 0)
            union all
            select channel_id, video_id, null, null, null from channel_videos where channel_id = any($3)),
        asking as (
            select l.id from {CompletionStore.Requests}
            where l.id = any($2) and exists (select from {CompletionStore.Learners} and m.user_id = $1))
        select s.course, count(*)::int,
            count(*) filter (where greatest(s.added_at, v.created_at) > now() - interval '7 days' and v.owner_id <> $1
                and w.video_id is null and c.video_id is null)::int,
            count(*) filter (where case when s.playlist_id in (table asking) then {PlayedSql.IsFinished("c")}
                else {PlayedSql.IsFinished("w")} end)::int,
            (array_agg(s.video_id order by s.place, v.created_at desc))[1]
        from lessons s
        cross join lateral (select owner_id, created_at, state, privacy from videos where id = s.video_id offset 0) v
        left join viewer_progress w on w.user_id = $1 and w.video_id = s.video_id and {ProgressStore.IsCurrent}
        left join completions c on c.user_id = $1 and c.video_id = s.video_id and c.playlist_id = s.playlist_id
        where v.state = 'READY' and (s.course = any($4) or v.privacy = any($5))
        group by s.course
        """;

    /// <summary>Leaves out what the channel's viewers cannot see, such as a rehearsal.</summary>
    private const string Live = $"""
        select s.channel_id from streams s join live_sessions l on l.stream_id = s.id left join videos v on v.id = s.video_id
        where s.channel_id = any($1) and s.status = 'LIVE' and s.playback_at is not null and l.generation > 0
            and {AccessSql.Channel} is not null
        """;

    /// <returns>A function that gives the summary for a course's id.</returns>
    public async Task<Func<string, CourseSummary>> ReadAsync(
        Principal caller,
        IReadOnlyList<ListedCourse> playlists,
        IReadOnlyList<ListedCourse> channels,
        HttpRequest request,
        CancellationToken ct
    )
    {
        string[] channelIds = [.. channels.Select(course => course.Id)];
        var granted = playlists.Concat(channels).Where(course => course.Role is not null || course.OwnerId == caller.UserId);
        Visibility[] open = [Visibility.Unlisted, .. caller.Findable()];
        var rows =
            playlists.Count + channels.Count == 0
                ? []
                : await database.Source.ListAsync(
                    _select,
                    [
                        caller.UserId ?? Guid.Empty,
                        playlists.Select(course => Guid.Parse(course.Id)).ToArray(),
                        channelIds,
                        granted.Select(course => course.Id).ToArray(),
                        Array.ConvertAll(open, VisibilityNames.Name),
                    ],
                    row =>
                        (
                            Id: row.GetString(0),
                            Summary: new CourseSummary(row.GetInt32(1), row.GetInt32(2), row.GetInt32(3), row.GetGuid(4))
                        ),
                    ct
                );
        var live = channels.Count == 0 ? [] : await database.Source.ListAsync(Live, [channelIds], row => row.GetString(0), ct);
        var covers = await CoversAsync(caller, [.. rows.Select(row => row.Summary.CoverId)], request, ct);
        var summaries = rows.ToDictionary(
            row => row.Id,
            row => row.Summary with { Cover = covers.GetValueOrDefault(row.Summary.CoverId) },
            StringComparer.Ordinal
        );
        return id => summaries.GetValueOrDefault(id, new(0, 0, 0, Guid.Empty)) with { IsLive = live.Contains(id) };
    }

    private async Task<Dictionary<Guid, string?>> CoversAsync(Principal caller, Guid[] ids, HttpRequest request, CancellationToken ct)
    {
        if (ids.Length == 0)
        {
            return [];
        }

        const string Videos = $"select {VideoStore.Columns} {VideoStore.Tables} where v.id = any($1)";
        var videos = await database.Source.ListAsync(Videos, [ids], VideoStore.Map, ct);
        var queries = await tokens.SignAsync(caller, videos, ct);
        return videos.ToDictionary(
            video => video.Id,
            video => VideoAddresses.Of(video, request, queries.GetValueOrDefault(video.Id, "")).Poster
        );
    }
}
