namespace VideoPlatform.Management.Lti;

/// <param name="SentPercents">The scores of ours that the gradebook can have.</param>
/// <param name="ShownGrade">What the gradebook has shown for the last one. A platform can round or scale a score.</param>
/// <param name="ShownAt">The time that it has given for that.</param>
/// <param name="IsHidden">Whether it has shown nothing for that score.</param>
/// <param name="IsOverridden">Whether it had another grade at the last look.</param>
/// <param name="IsPresumed">Whether a score has arrived that the platform would show, but we have not looked.</param>
/// <param name="HasArrived">Whether the platform has accepted <paramref name="Percent"/>. One that it hides is repeated.</param>
public sealed record ClaimedScore(
    Guid Id,
    long LeaseToken,
    Guid PlatformId,
    string Subject,
    string LineItem,
    int Percent,
    DateTimeOffset ChangedAt,
    bool SharesResults,
    int[] SentPercents,
    double? ShownGrade,
    string? ShownAt,
    bool IsHidden,
    bool IsOverridden,
    bool IsPresumed,
    bool HasArrived,
    int Reports,
    int Attempt
) : IDueItem
{
    public bool WasSeen => ShownGrade is not null || IsOverridden;

    public string LogName => $"{Id} for learning platform {PlatformId}";
}

/// <summary>Keeps what is known of each score's grade. A row is its own outbox, so only the newest score is sent.</summary>
public sealed class LtiScores(LifecycleDatabase database)
{
    private static readonly TimeSpan _lease = TimeSpan.FromMinutes(1);

    /// <summary>A first score knows those for the same videos in other courses, because a course can be copied with its grades.</summary>
    public Task<List<ClaimedScore>> ClaimAsync(int most, CancellationToken ct) =>
        database.Source.ListAsync(
            """
            with claimed as (
                select d.id, d.sent_percents, c.platform_id, c.shares_results, p.hides_grades,
                    d.attempts = 0 and d.error is null and d.sent_at is not null as has_succeeded
                from lti_scores d join lti_courses c on c.group_id = d.group_id join lti_platforms p on p.id = c.platform_id
                where d.due <= now() and (p.grades_paused_until is null or p.grades_paused_until <= now())
                order by d.attempts, d.due limit $1 for no key update of d skip locked)
            update lti_scores s set due = now() + $2, attempts = attempts + 1, lease_token = nextval('lease_tokens'),
                has_grade = has_grade or (c.has_succeeded and c.sent_percents <> '{}')
            from claimed c, lti_identities i where s.id = c.id and i.id = s.identity_id
            returning s.id, s.lease_token, c.platform_id, i.subject, s.line_item, s.percent, s.changed_at, c.shares_results,
                c.sent_percents || array(
                    select unnest(o.sent_percents) from lti_scores o
                    where s.shown_grade is null and not s.is_overridden
                        and o.identity_id = s.identity_id and o.id <> s.id and exists (
                            select from lti_progress here join lti_progress there using (video_id)
                            where here.score_id = s.id and there.score_id = o.id)) as sent_percents,
                s.has_grade and not s.is_hidden and not c.hides_grades as is_presumed,
                c.has_succeeded and c.sent_percents = array[s.percent]
                    and not (s.is_hidden and not c.hides_grades and s.sent_at < now() - interval '1 hour') as has_arrived,
                s.shown_grade, s.shown_at, s.is_hidden, s.is_overridden, s.reports, s.attempts as attempt
            """,
            [most, _lease],
            row => row.Map(rows => rows.GetRowParser<ClaimedScore>()),
            ct
        );

    /// <summary>Stores what an attempt has learned about the grade. What was played before it would not outlast a reset.</summary>
    /// <param name="wasSent">Whether it has sent the score, which starts the pause before the next one.</param>
    public Task NoteAsync(ClaimedScore score, bool wasSent, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            """
            with noted as (
                update lti_scores set sent_percents = $3, shown_grade = $4::float8, is_overridden = $5,
                    shown_at = $8::text, is_hidden = $9,
                    sent_at = case when $7 then now() else sent_at end,
                    recent_percent = case when reports = $6 then 0 else recent_percent end
                where id = $1 and lease_token = $2 returning id, reports)
            update lti_progress set recent = '{}' from noted where score_id = noted.id and reports = $6 and not isempty(recent)
            """,
            [
                score.Id,
                score.LeaseToken,
                score.SentPercents,
                score.ShownGrade,
                score.IsOverridden,
                score.Reports,
                wasSent,
                score.ShownAt,
                score.IsHidden,
            ],
            ct
        );

    /// <summary>Forgets all that was played before the grade was last seen.</summary>
    public async Task RestartAsync(ClaimedScore score, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var isHeld = await transaction.Connection.ExecuteAsync(
            """
            update lti_scores set percent = recent_percent, watched = '{}', sent_percents = '{}', shown_grade = null, shown_at = null,
                is_overridden = false, has_grade = false, reports = reports + 1,
                changed_at = greatest(now(), changed_at + interval '1 second')
            where id = $1 and lease_token = $2
            """,
            [score.Id, score.LeaseToken],
            ct
        );
        if (isHeld > 0)
        {
            await transaction.Connection.ExecuteAsync("update lti_progress set played = recent where score_id = $1", [score.Id], ct);
            await transaction.CommitAsync(ct);
        }
    }

    /// <summary>Holds back all scores of a slow platform, so that those of the others get their turn.</summary>
    public Task PauseAsync(Guid platformId, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            "update lti_platforms set grades_paused_until = now() + interval '1 minute' where id = $1",
            [platformId],
            ct
        );

    /// <summary>Ends an attempt, unless another has begun. A score that has changed or was reported meanwhile is due again.</summary>
    public Task FinishAsync(ClaimedScore score, AttemptOutcome outcome, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            """
            update lti_scores set error = $3::text, error_status = $4::int,
                sent_at = case when $3 is null then coalesce(sent_at, now()) else now() end,
                attempts = case when $5::interval is null or percent = 0 then 0 else attempts end,
                due = now() + case when percent > 0 then
                    coalesce($5, case when percent > $6 or reports > $7 then interval '2 seconds' end) end
            where id = $1 and lease_token = $2
            """,
            [score.Id, score.LeaseToken, outcome.Reason, outcome.Status, outcome.RetryAfter, score.Percent, score.Reports],
            ct
        );
}
