using Lifecycle.Store.Descriptions;
using VideoPlatform.Management.Videos;

namespace VideoPlatform.Management.Lti;

/// <param name="Kind">video, playlist or channel.</param>
/// <param name="IsGraded">Whether this course has had a grade for it.</param>
/// <param name="Poster">The address of a video's picture, or of that of a playlist's first video.</param>
public sealed record LtiChoice(string Kind, string Id, string Title, DateTimeOffset CreatedAt, bool IsGraded, string? Poster);

/// <summary>Lists what an instructor can put into a course.</summary>
internal sealed class LtiChoices(LifecycleDatabase database, ListTokens tokens)
{
    private const long MaxOfAKind = 50;

    /// <summary>Lists the newest of each kind whose title contains <paramref name="part"/>.</summary>
    public async Task<List<LtiChoice>> ListAsync(HttpRequest request, string part, CancellationToken ct)
    {
        var session = request.Launch();
        var found = await database.Source.ListAsync(
            """
            (select 'video', id::text, title, file_name, created_at, id,
                 exists (select from lti_uses u where u.video_id = v.id and u.group_id = $5 and u.is_graded)
             from videos v
             where owner_id = $1 and state = any($4) and state <> 'FAILED' and strpos(lower(coalesce(title, file_name, '')), lower($2)) > 0
             order by v.id desc limit $3)
            union all
            (select 'playlist', id::text, title, null, created_at, video_ids[1],
                 exists (select from lti_uses u where u.playlist_id = l.id and u.group_id = $5 and u.is_graded)
             from playlists l where owner_id = $1 and strpos(lower(title), lower($2)) > 0 order by created_at desc limit $3)
            union all
            (select 'channel', id, title, null, created_at, null, false from channels
             where owner_id = $1 and strpos(lower(title), lower($2)) > 0 order by created_at desc limit $3)
            order by 5 desc
            """,
            [session.User.Id, part, MaxOfAKind, VideoLifecycle.VisibleNames, session.GroupId],
            row => (Choice: Map(row), Pictured: row.GetNullable<Guid?>(5) ?? Guid.Empty),
            ct
        );
        var videos = await database.Source.ListAsync(
            $"select {VideoStore.Columns} {VideoStore.Tables} where v.id = any($1) and v.owner_id = $2 and v.state = 'READY'",
            [found.Select(each => each.Pictured).ToArray(), session.User.Id],
            VideoStore.Map,
            ct
        );
        var queries = await tokens.SignAsync(session.Principal, videos, ct);
        var posters = videos.ToDictionary(
            video => video.Id,
            video => VideoAddresses.Of(video, request, queries.GetValueOrDefault(video.Id, "")).Poster
        );
        return found.ConvertAll(each => each.Choice with { Poster = posters.GetValueOrDefault(each.Pictured) });
    }

    private static LtiChoice Map(NpgsqlDataReader row) =>
        new(
            row.GetString(0),
            row.GetString(1),
            OwnerFields.TitleOf(row.GetNullable<string>(2), row.GetNullable<string>(3)),
            row.GetFieldValue<DateTimeOffset>(4),
            row.GetBoolean(6),
            null
        );
}
