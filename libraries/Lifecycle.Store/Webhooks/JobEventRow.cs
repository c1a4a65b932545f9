namespace Lifecycle.Store.Webhooks;

/// <summary>Reads a job as its events show it.</summary>
internal static class JobEventRow
{
    /// <summary>The columns of a row <c>j</c> of jobs. A query selects them first.</summary>
    public const string Columns = $"""
        j.id, j.video_id, j.state as status, j.priority, {JobProgress.Sql} as progress,
        j.created_at, j.started_at, j.finished_at, j.failure_category, j.failure_reason
        """;

    public static JobEventData Map(NpgsqlDataReader row)
    {
        var job = row.Map(rows => rows.GetRowParser<JobEventData>(), nameof(JobEventData.Error));
        var (category, reason) = (row.GetNullable<string>("failure_category"), row.GetNullable<string>("failure_reason"));
        return job with { Progress = Math.Round(job.Progress * 100, 1), Error = category is null ? null : new(category, reason ?? "") };
    }
}
