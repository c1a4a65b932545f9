namespace VideoPlatform.Management.Progress;

/// <summary>Keeps what the learners of a course have played there since its owner asks for it (ADR 83).</summary>
public sealed class CompletionStore(LifecycleDatabase database)
{
    /// <summary>SQL: those whom the playlist <c>l</c> asks. Its owner and its editors see the list instead.</summary>
    internal const string Learners = """
        course_members m where m.playlist_id = l.id and m.is_learner and m.user_id <> l.owner_id
            and not exists (select from user_grants g where g.user_id = m.user_id and g.playlist_id = l.id and g.role = 'editor')
        """;

    internal const string Requests = "completion_requests r join playlists l on l.id = r.playlist_id";

    public Task<DateTimeOffset?> AskedAtAsync(Guid playlistId, CancellationToken ct) =>
        database.Source.FirstAsync(
            "select created_at from completion_requests where playlist_id = $1",
            [playlistId],
            row => row.GetNullable<DateTimeOffset?>(0),
            ct
        );

    /// <returns>False if the playlist is shared with no group of viewers.</returns>
    public async Task<bool> AskAsync(Guid playlistId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        const string HasGroup = """
            select exists (select from grants where playlist_id = $1 and group_id is not null and role = 'viewer')
            from playlists where id = $1 for key share
            """;
        if (!await transaction.Connection.ScalarAsync<bool>(HasGroup, [playlistId], ct))
        {
            return false;
        }

        const string Ask = "insert into completion_requests (playlist_id, id) values ($1, gen_random_uuid()) on conflict do nothing";
        if (await transaction.Connection.ExecuteAsync(Ask, [playlistId], ct) > 0)
        {
            await transaction.AuditAsync("playlist.ask_completion", playlistId, ct);
            await transaction.CommitAsync(ct);
        }

        return true;
    }

    /// <summary>Also deletes all that was recorded.</summary>
    public async Task StopAsync(Guid playlistId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await transaction.Connection.ExecuteAsync("delete from completion_requests where playlist_id = $1", [playlistId], ct) > 0)
        {
            await transaction.Connection.ExecuteAsync(
                "delete from trashed_rows where source = 'completions' and data ->> 'playlist_id' = $1",
                [$"{playlistId}"],
                ct
            );
            await transaction.AuditAsync("playlist.stop_completion", playlistId, ct);
            await transaction.CommitAsync(ct);
        }
    }

    /// <summary>Lists the courses that ask this account: the given one, or else those that have one of the videos.</summary>
    public Task<List<CompletionNotice>> NoticesAsync(Guid userId, Guid? playlistId, Guid[] videoIds, CancellationToken ct) =>
        database.Source.ListAsync(
            $"""
            select l.id, l.title, r.id, exists (select from completions where playlist_id = l.id and user_id = $1),
                array(select video_id from completions c where playlist_id = l.id and user_id = $1 and {PlayedSql.IsFinished("c")})
            from {Requests}
            where l.id = any({(playlistId is null ? "array(select playlist_id from playlist_videos where video_id = any($2))" : "$2")})
                and exists (select from {Learners} and m.user_id = $1)
            order by l.id limit 20
            """,
            [userId, playlistId is { } id ? [id] : videoIds],
            row => new CompletionNotice(row.GetGuid(0), row.GetString(1), row.GetGuid(2), row.GetBoolean(3), row.GetFieldValue<Guid[]>(4)),
            ct
        );

    /// <returns>Whether the video is finished, or null if this request does not ask the account about it.</returns>
    internal Task<bool?> RecordAsync(Guid userId, Guid playlistId, ShownFile version, CompletionReport report, CancellationToken ct) =>
        database.Source.ScalarAsync<bool?>(
            $"""
            insert into completions as p ({PlayedSql.Columns}, user_id, playlist_id)
            select {PlayedSql.Values}, $5, l.id from {Requests}
            where l.id = $6 and r.id = $7 and exists (select from {Learners} and m.user_id = $5)
                and exists (select from playlist_videos where playlist_id = l.id and video_id = $1)
            for key share of r
            on conflict (playlist_id, user_id, video_id) do update set {PlayedSql.Update}
            returning is_finished
            """,
            [.. PlayedSql.ValuesOf(version, report.Played, report.Duration ?? 0), userId, playlistId, report.RequestId],
            ct
        );

    /// <summary>
    /// Lists learners by name. Sharing with a group does not reveal its members, so the reader learns of a person only as the group's
    /// manager, or after that person has played with the notice. Ids are public, so a person who was added by id has no address here.
    /// </summary>
    /// <returns>A page, and the number of learners who are not named.</returns>
    public async Task<(List<CourseLearner> Named, int Unnamed)> ListAsync(
        Guid playlistId,
        Caller reader,
        Guid[] lessons,
        Page page,
        CancellationToken ct
    )
    {
        const string Known = $"""
            with known as (
                select m.user_id, bool_or(manages) as is_managed, min(m.listed_name) filter (where manages) as listed_name,
                    $3 or bool_or(manages and not m.hides_email) as shows_email, bool_and(m.hides_email) as hides_email,
                    exists (select from completions where playlist_id = $1 and user_id = m.user_id) as has_begun
                from playlists l, lateral (select m.* from {Learners}) m, lateral (select $3 or exists (
                    select from group_members where group_id = m.group_id and user_id = $2 and role = 'manager')) reader (manages)
                where l.id = $1 group by m.user_id)
            """;
        object?[] course = [playlistId, reader.UserId, reader.IsAdmin];
        var named = await database.Source.ListAsync(
            $"""
            {Known},
            named as (
                select u.id, coalesce(listed_name, u.display_name) as name,
                    case when shows_email or (has_begun and not hides_email) then u.email end as email
                from known join users u on u.id = known.user_id where is_managed or has_begun),
            shown as (select id, name, email, row_number() over (order by lower(coalesce(name, email)), id) as place from named)
            select id, name, email, array(
                select video_id from completions c
                where playlist_id = $1 and user_id = shown.id and video_id = any($4) and {PlayedSql.IsFinished("c")})
            from shown where $5::uuid is null or place > (select place from shown where id = $5) order by place limit $6
            """,
            [.. course, lessons, page.Below, page.Asked],
            row => new CourseLearner(row.GetGuid(0), row.GetValue(1) as string, row.GetValue(2) as string, row.GetFieldValue<Guid[]>(3)),
            ct
        );
        const string Unnamed = $"{Known} select count(*)::int from known where not is_managed and not has_begun";
        return (named, await database.Source.ScalarAsync<int>(Unnamed, course, ct));
    }

    /// <summary>Triggers delete these rows when a person leaves, but cannot see a report that is being saved at that moment.</summary>
    public Task DeleteOfFormerMembersAsync(CancellationToken ct) =>
        database.Source.ExecuteAsync(
            """
            delete from completions c
            where not exists (select from course_members m where m.playlist_id = c.playlist_id and m.user_id = c.user_id)
                and (spared_until > now()) is not true
            """,
            [],
            ct
        );
}
