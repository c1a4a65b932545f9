namespace VideoPlatform.Management.Lti;

public sealed record ClaimedScore(
    Guid Id,
    long LeaseToken,
    Guid PlatformId,
    string Subject,
    string LineItem,
    int Percent,
    DateTimeOffset ChangedAt,
    bool SharesResults,
    int Attempt
) : IDueItem
{
    public string LogName => $"{Id} for learning platform {PlatformId}";
}

/// <summary>Keeps what learners have watched of graded links. Each row is its own outbox, so only the newest score is sent.</summary>
public sealed class LtiScores(LifecycleDatabase database)
{
    public const int Parts = 100;

    private static readonly TimeSpan _lease = TimeSpan.FromMinutes(1);

    /// <summary>Adds hundredths of a video. The stored score does not fall, even if a playlist grows.</summary>
    /// <param name="seconds">The length of each video that the link opens. While one is unknown, and so 0, the score stays.</param>
    /// <returns>The share of them that was watched, in percent.</returns>
    public async Task<int> RecordAsync(
        LtiSession session,
        Guid videoId,
        string parts,
        IReadOnlyDictionary<Guid, double> seconds,
        CancellationToken ct
    )
    {
        await using var transaction = await database.BeginAsync(ct);
        var (id, before, percent) = await transaction.Connection.FirstAsync(
            """
            insert into lti_scores as s (id, identity_id, group_id, link_id, line_item, watched)
            values ($1, $2, $3, $4, $5, jsonb_build_object($6::text, $7::text))
            on conflict (identity_id, group_id, link_id, line_item) do update
            set watched = s.watched || jsonb_build_object($6, (coalesce(s.watched ->> $6, $7)::varbit | $7::varbit)::text)
            returning id, percent, (
                select case when min(v.seconds) = 0 then 0
                    else floor(sum(bit_count((s.watched ->> v.id::text)::varbit) * v.seconds) / sum(v.seconds))::int end
                from unnest($8::uuid[], $9::numeric[]) as v (id, seconds))
            """,
            [
                Guid.CreateVersion7(),
                session.IdentityId,
                session.GroupId,
                session.LinkId,
                session.LineItem,
                $"{videoId}",
                parts,
                seconds.Keys.ToArray(),
                seconds.Values.ToArray(),
            ],
            row => (row.GetGuid(0), row.GetInt32(1), row.GetInt32(2)),
            ct
        );

        // A lease or a retry keeps its time. Moodle refuses a second score within the same second.
        await transaction.Connection.ExecuteAsync(
            """
            update lti_scores set percent = greatest(percent, $2), due = case when attempts > 0 then due
                else greatest(now(), sent_at + case when $2 = 100 then interval '2 seconds' else interval '1 minute' end) end,
                changed_at = case when $2 > percent then greatest(now(), changed_at + interval '1 second') else changed_at end
            where id = $1 and ($2 > percent or (error is not null and due is null))
            """,
            [id, percent],
            ct
        );
        await transaction.CommitAsync(ct);
        return Math.Max(before, percent);
    }

    public Task<List<ClaimedScore>> ClaimAsync(int most, CancellationToken ct) =>
        database.Source.ListAsync(
            """
            update lti_scores s set due = now() + $2, attempts = attempts + 1, lease_token = nextval('lease_tokens')
            from lti_identities i
            where i.id = s.identity_id
              and s.id = any(array(
                  select d.id from lti_scores d join lti_courses c on c.group_id = d.group_id join lti_platforms p on p.id = c.platform_id
                  where d.due <= now() and (p.grades_paused_until is null or p.grades_paused_until <= now())
                  order by d.attempts, d.due limit $1 for update of d skip locked))
            returning s.id, s.lease_token, i.platform_id, i.subject, s.line_item, s.percent, s.changed_at, s.attempts as attempt,
                (select shares_results from lti_courses where group_id = s.group_id)
            """,
            [most, _lease],
            row => row.Map(rows => rows.GetRowParser<ClaimedScore>()),
            ct
        );

    /// <summary>Holds back all scores of a slow platform, so that those of the others get their turn.</summary>
    public Task PauseAsync(Guid platformId, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            "update lti_platforms set grades_paused_until = now() + interval '1 minute' where id = $1",
            [platformId],
            ct
        );

    /// <summary>Ends an attempt, unless another has begun. A score that has risen meanwhile is due again.</summary>
    public Task FinishAsync(ClaimedScore score, AttemptOutcome outcome, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            """
            update lti_scores set error = $3::text, sent_at = now(), attempts = case when $5::interval is null then 0 else attempts end,
                due = now() + coalesce($5, case when percent > $4 then interval '2 seconds' end)
            where id = $1 and lease_token = $2
            """,
            [score.Id, score.LeaseToken, outcome.Reason, score.Percent, outcome.RetryAfter],
            ct
        );
}
