namespace Lifecycle.Store.Live;

/// <summary>Tells a stream's owner what no worker can report: that there is none, and what the ingest cannot keep or deliver.</summary>
internal static class PushProblems
{
    /// <summary>Five columns for session <c>l</c>.</summary>
    public const string Columns = $"""
        case l.state when 'waiting' then l.wait_reason end as wait_reason,
        case when {PushSql.AreOpen} and (l.state = 'waiting'
            or l.state in ('reserved', 'encoding') and coalesce(l.lease_until, l.run_after) < now() - interval '5 s')
            then coalesce(l.lease_until, l.run_after) end,
        (select min(p.dropping_since) from live_pushes p where p.stream_id = l.stream_id and not p.is_finished and p.silence < '15 s'),
        case when l.state = 'recording' and l.run_after < now() - interval '15 s' and {PushSql.AreOpen} then l.run_after end,
        (select min(p.too_fast_since) from live_pushes p where p.stream_id = l.stream_id and p.ended_at is null and not p.is_finished)
        """;

    public static InputReport? AddTo(InputReport? report, NpgsqlDataReader row)
    {
        var first = row.GetOrdinal("wait_reason");
        string[] messages =
        [
            $"Viewers wait for a worker, but the broadcast is being recorded. {row.GetNullable<string>(first) ?? LiveSlots.NoWorker}",
            "The broadcast is not being recorded, because the ingest has no space left. Record it in your encoder, and tell an admin.",
            "The recording waits for media that the ingest has not stored yet. Tell an admin if this lasts.",
            InputRate.TooHigh,
        ];
        InputProblem[] problems =
        [
            .. from each in messages.Index()
            where !row.IsDBNull(first + 1 + each.Index)
            select new InputProblem(each.Item, StreamTransitions.Timestamp(row.GetDateTime(first + 1 + each.Index))),
        ];
        return problems.Length == 0 ? report
            : report is null ? new(null, null, null, problems)
            : report with { Problems = [.. problems, .. report.Problems] };
    }
}
