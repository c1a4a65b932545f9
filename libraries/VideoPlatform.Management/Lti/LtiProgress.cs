using VideoPlatform.Management.Progress;

namespace VideoPlatform.Management.Lti;

/// <summary>Keeps what learners have played of graded links, in the times of the files, and derives their scores (ADR 82).</summary>
internal sealed class LtiProgress(LifecycleDatabase database)
{
    private const string OfColumn = "from lti_scores where identity_id = $1 and group_id = $2 and line_item = $3";

    /// <summary>SQL. Release 1.0.0 would send a score that is due only to be compared, and so undo a reset or a teacher's grade.</summary>
    private const string RunsOlderRelease = """
        exists (select from pg_stat_activity where datname = current_database() and usename = current_user
            and application_name like 'videoplatform/%' and format_of(application_name) < 5 and state_change > now() - interval '1 minute')
        """;

    public Task<bool> HasScoreAsync(LtiSession session, CancellationToken ct) =>
        database.Source.ScalarAsync<bool>(
            $"select exists (select {OfColumn})",
            [session.IdentityId, session.GroupId, session.LineItem],
            ct
        );

    /// <summary>Adds what was played, and raises the score to the share of what the link shows now. Only a reset lowers it.</summary>
    /// <param name="counted">While the length of one is unknown, the score stays.</param>
    /// <param name="played">Null if nothing was. Then nothing is stored about a learner who has no score.</param>
    /// <param name="isOpening">Whether to compare with the gradebook immediately, because the learner has just come back.</param>
    public async Task<LtiProgressBody> RecordAsync(
        LtiSession session,
        IReadOnlyList<ShownFile> counted,
        (ShownFile Of, string Times)? played,
        bool isOpening,
        CancellationToken ct
    )
    {
        await using var transaction = await database.BeginAsync(ct);
        var connection = transaction.Connection;
        if (await LockAsync(connection, session, creates: played is not null, ct) is not { } id)
        {
            return new(0, false);
        }

        if (played is var (of, times))
        {
            await connection.ExecuteAsync(
                """
                insert into lti_progress as p (score_id, video_id, source_key, played, recent)
                values ($1, $2, $3, $4::int4multirange, $4::int4multirange)
                on conflict (score_id, video_id, source_key) do update
                set played = p.played + excluded.played, recent = p.recent + excluded.recent
                """,
                [id, of.VideoId, of.File, times],
                ct
            );
        }

        // A lease or a retry keeps its time. Moodle refuses a second score within the same second.
        var (percent, recent) = counted.All(file => file.Seconds > 0) ? await SharesAsync(connection, id, counted, ct) : default;
        await connection.ExecuteAsync(
            $"""
            update lti_scores s set percent = greatest(percent, $2), recent_percent = $3, reports = reports + 1,
                changed_at = case when $2 > percent then greatest(now(), changed_at + interval '1 second') else changed_at end,
                due = case when attempts > 0 then due else least(due, greatest(now(),
                    sent_at + case when $4 or ($2 = 100 and percent < 100) then interval '2 seconds' else interval '1 minute' end)) end
            from lti_courses c
            where s.id = $1 and c.group_id = s.group_id
                and ($2 > percent or (percent > 0 and ($4 or $5)
                    and ((error is not null and due is null) or (c.shares_results and not {RunsOlderRelease}))))
            """,
            [id, percent, recent, isOpening, played is not null],
            ct
        );
        var score = await connection.FirstAsync(
            "select percent, is_overridden from lti_scores where id = $1",
            [id],
            row => new LtiProgressBody(row.GetInt32(0), row.GetBoolean(1)),
            ct
        );
        await transaction.CommitAsync(ct);
        return score!;
    }

    private static async Task<Guid?> LockAsync(NpgsqlConnection connection, LtiSession session, bool creates, CancellationToken ct)
    {
        object?[] column = [session.IdentityId, session.GroupId, session.LineItem];
        var id = await connection.ScalarAsync<Guid?>($"select id {OfColumn} order by id limit 1 for no key update", column, ct);
        return id is null && creates
            ? await connection.ScalarAsync<Guid>(
                """
                insert into lti_scores as s (identity_id, group_id, line_item, link_id, id) values ($1, $2, $3, $4, $5)
                on conflict (identity_id, group_id, link_id, line_item) do update set reports = s.reports returning id
                """,
                [.. column, session.LinkId, Guid.CreateVersion7()],
                ct
            )
            : id;
    }

    /// <returns>How much of the counted times was played, in percent: in all, and since the gradebook was last compared.</returns>
    private static Task<(int All, int Recent)> SharesAsync(
        NpgsqlConnection connection,
        Guid id,
        IReadOnlyList<ShownFile> counted,
        CancellationToken ct
    ) =>
        connection.FirstAsync(
            $"""
            select {ShareOf("played")}, {ShareOf("recent")}
            from (
                select {LengthOf("times")} as shown, {LengthOf("p.played * times")} as played, {LengthOf("p.recent * times")} as recent
                from unnest($2::uuid[], $3::text[], $4::text[]::int4multirange[]) c (id, file, times)
                left join lti_progress p on p.score_id = $1 and p.video_id = c.id and p.source_key = c.file) each_video
            """,
            [
                id,
                counted.Select(each => each.VideoId).ToArray(),
                counted.Select(each => each.File).ToArray(),
                counted.Select(each => each.Times).ToArray(),
            ],
            row => (row.GetInt32(0), row.GetInt32(1)),
            ct
        );

    /// <summary>SQL. Rounding alone would give 100 to a learner who has skipped a short video of a long playlist.</summary>
    private static string ShareOf(string part) =>
        $"least(coalesce(round(100 * sum({part}) / sum(shown)), 0), case when bool_and({part} >= 0.98 * shown) then 100 else 99 end)::int";

    private static string LengthOf(string times) => $"(select coalesce(sum(upper(r) - lower(r)), 0) from unnest({times}) r)";
}
