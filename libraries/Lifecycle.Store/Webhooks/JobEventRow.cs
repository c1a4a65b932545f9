namespace Lifecycle.Store.Webhooks;

/// <summary>Reads a job as its events show it.</summary>
internal static class JobEventRow
{
    /// <summary>The columns of a row <c>j</c> of jobs. A query selects them first.</summary>
    public const string Columns = $"""
        j.id, j.video_id, j.state, j.priority, {JobProgress.Sql},
        j.created_at, j.started_at, j.finished_at, j.failure_category, j.failure_reason
        """;

    /// <summary>The index of the first further column.</summary>
    public const int Count = 10;

    public static JobEventData Map(NpgsqlDataReader row) =>
        new(
            row.GetGuid(0),
            row.GetGuid(1),
            row.GetString(2),
            row.GetInt32(3),
            Math.Round(row.GetDouble(4) * 100, 1),
            row.GetDateTime(5),
            row.GetNullable<DateTime?>(6),
            row.GetNullable<DateTime?>(7),
            row.GetNullable<string>(8) is { } category ? new(category, row.GetNullable<string>(9) ?? "") : null
        );
}
