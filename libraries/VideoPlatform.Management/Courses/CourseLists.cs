using Lifecycle.Store.Descriptions;
using Lifecycle.Store.Playback;

namespace VideoPlatform.Management.Courses;

public enum CourseScope
{
    All,

    /// <summary>What the caller owns or has a grant for.</summary>
    Mine,

    /// <summary>What the caller finds only by its visibility.</summary>
    Others,
}

public sealed record CourseFilter(CourseScope Scope, SearchQuery? Search = null, Guid? OwnerId = null);

/// <summary>A playlist or a channel in a list.</summary>
public sealed record ListedCourse(string Id, string Title, Guid OwnerId, GrantRole? Role);

/// <summary>Lists and searches the playlists and channels that a caller can find, newest first.</summary>
public sealed class CourseLists(LifecycleDatabase database, CourseIndex index)
{
    private const int MaxChannels = 100;

    /// <returns>A page of playlists, and with the first page the channels that the caller has a grant for.</returns>
    public async Task<(List<ListedCourse> Playlists, List<ListedCourse> Channels)> ListAsync(
        Principal caller,
        CourseFilter filter,
        Guid? below,
        int most,
        CancellationToken ct
    )
    {
        if (filter.Search is not null)
        {
            await index.FillBatchAsync(ct); // so that a title is found as soon as it was saved
        }

        object?[] parameters = [caller.UserId ?? Guid.Empty, filter.Search?.Text ?? "", filter.OwnerId ?? Guid.Empty];
        var matches = $"""
            (select closed_at is null from users where id = c.owner_id)
            {(filter.Search is null ? "" : "and c.words @@ (select to_tsquery('simple', $2))")}
            {(filter.OwnerId is null ? "" : "and c.owner_id = $3")}
            """;
        var pages = SourcesOf(caller, filter.Scope)
            .Select(source =>
                $"(select c.id, c.title, c.owner_id from playlists c where {source} and c.id < $4 and {matches} "
                + $"order by c.id desc limit {most})"
            );
        var playlists = $"""
            with granted as materialized ({Granted("playlist_id")})
            select c.id::text, c.title, c.owner_id, g.is_editor
            from ({string.Join(" union ", pages)}) c left join granted g on g.id = c.id and c.owner_id <> $1 order by c.id desc limit {most}
            """;
        var channels = $"""
            select c.id, c.title, c.owner_id, g.is_editor from ({Granted("channel_id")}) g join channels c on c.id = g.id
            where c.owner_id <> $1 and {matches} order by c.created_at desc limit {MaxChannels}
            """;
        return (
            await database.Source.ListAsync(playlists, [.. parameters, below ?? Guid.AllBitsSet], Map, ct),
            caller.UserId is null || below is not null || filter.Scope == CourseScope.Others
                ? []
                : await database.Source.ListAsync(channels, parameters, Map, ct)
        );
    }

    /// <summary>Returns conditions that each have an index. Joined by "or", they would read the whole table.</summary>
    private static IEnumerable<string> SourcesOf(Principal caller, CourseScope scope)
    {
        const string IsOwn = "c.owner_id = $1";
        const string IsGranted = "c.id = any(array(select id from granted))";
        string[] mine = scope == CourseScope.Others ? [] : [IsOwn, IsGranted];
        return mine.Concat(
            from visibility in scope == CourseScope.Mine ? [] : caller.Findable()
            select $"c.visibility = '{visibility.Name()}' and cardinality(c.video_ids) > 0 and not ({IsOwn} or {IsGranted})"
        );
    }

    private static string Granted(string column) =>
        $"select {column} as id, bool_or(role = 'editor') as is_editor from user_grants "
        + $"where user_id = $1 and {column} is not null group by 1";

    private static ListedCourse Map(NpgsqlDataReader row) =>
        new(row.GetString(0), row.GetString(1), row.GetGuid(2), GrantedRoles.RoleOf(row.GetNullable<bool?>(3)));
}
