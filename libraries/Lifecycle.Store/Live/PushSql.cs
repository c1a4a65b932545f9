namespace Lifecycle.Store.Live;

/// <summary>Conditions on the pushes of session <c>l</c>.</summary>
internal static class PushSql
{
    /// <summary>Whether an ingest may still have media for the recording.</summary>
    public const string AreOpen = "exists (select from live_pushes p where p.stream_id = l.stream_id and not p.is_finished)";

    /// <summary>Whether an ingest has received media, and no worker has refused it.</summary>
    public const string HaveMedia = """
        ((l.input_error is null or l.generation > 0)
            and exists (select from live_pushes p where p.stream_id = l.stream_id and p.received_milliseconds > 0))
        """;

    /// <summary>How long no ingest has had the broadcaster; null without pushes. One that does not report is trusted for 15 s.</summary>
    public const string Absence = """
        (select min(coalesce(now() - p.ended_at,
            case when p.is_finished then now() - p.checked_at when p.silence > '15 s' then p.silence else '0' end))
        from live_pushes p where p.stream_id = l.stream_id)
        """;

    /// <summary>The number under which the next connection of stream $1 is recorded.</summary>
    public const string NextGeneration = """
        1 + greatest(0, (select max(generation) from live_recordings where stream_id = $1),
            (select max(generation) from live_pushes where stream_id = $1))
        """;
}
