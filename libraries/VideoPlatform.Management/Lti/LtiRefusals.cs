namespace VideoPlatform.Management.Lti;

/// <summary>The grades of one course that have not arrived, for one likely cause.</summary>
/// <param name="Cause">
/// preview (an instructor has watched as a learner), person (who is not graded there), column (deleted), newer (the grade there is), key
/// (this site's key or scopes are refused), hidden (accepted, but not shown) or unavailable.
/// </param>
/// <param name="Error">That of the last attempt. Absent for hidden.</param>
public sealed record LtiRefusal(string Course, string ContextId, string Cause, int Count, DateTimeOffset At, string? Error);

/// <summary>Explains failed scores by their status, because Moodle's responses have no reason.</summary>
internal static class LtiRefusals
{
    /// <summary>A refusal of a person is listed for a day after the last attempt, and any other for a week.</summary>
    public static async Task<ILookup<Guid, LtiRefusal>> ListAsync(NpgsqlDataSource source, CancellationToken ct) =>
        (
            await source.ListAsync(
                """
                select * from (
                    select c.platform_id, g.name as course, c.context_id, k.cause, count(*)::int as count, max(s.sent_at) as at,
                        (array_agg(s.error order by s.sent_at desc))[1] as error,
                        row_number() over (partition by c.platform_id order by max(s.sent_at) desc) as place
                    from lti_scores s join lti_identities i on i.id = s.identity_id
                    join lti_courses c on c.group_id = s.group_id join groups g on g.id = s.group_id,
                    lateral (select case
                        when s.error is null then 'hidden'
                        when s.error_status in (400, 422) then case when i.has_taught then 'preview' else 'person' end
                        when s.error_status in (404, 412) then 'column'
                        when s.error_status = 409 then 'newer'
                        when s.error_status in (401, 403) then 'key'
                        else 'unavailable' end as cause) k
                    where (s.error is not null or s.is_hidden)
                        and s.sent_at > now() - case when k.cause in ('preview', 'person') then interval '1 day' else interval '7 days' end
                    group by c.platform_id, g.name, c.context_id, k.cause) r
                where place <= 20 order by place
                """,
                [],
                row => (Platform: row.GetGuid(0), Refusal: row.Map(rows => rows.GetRowParser<LtiRefusal>())),
                ct
            )
        ).ToLookup(each => each.Platform, each => each.Refusal);
}
