namespace Lifecycle.Store.Database;

/// <summary>Defines the progress of a job for everything that shows it.</summary>
public static class JobProgress
{
    /// <summary>
    /// SQL: the progress of job <c>j</c>, 0 to 1. The plan is the first 2 %, because the other tasks are unknown before it. They count by
    /// their weight. Progress only decreases when the work of a run is lost and must be repeated. A plan that reuses the frames of
    /// another version does all the work itself.
    /// </summary>
    public const string Sql = """
        (case j.state when 'completed' then 1 else (
            select case when j.base_version is not null and count(*) = 1 then 1 else 0.02 end
                * coalesce(max(t.progress) filter (where t.kind = 'plan'), 0)
                + 0.98 * coalesce(sum(t.weight * t.progress) filter (where t.kind <> 'plan')
                    / nullif(sum(t.weight) filter (where t.kind <> 'plan'), 0), 0)
            from tasks t where t.job_id = j.id) end)::float8
        """;
}
