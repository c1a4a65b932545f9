namespace Lifecycle.Store.Live;

/// <summary>The statements for the parts of Low-Latency HLS. In each, <c>$1</c> is the stream.</summary>
internal static class LiveParts
{
    public const string Newest = "(select coalesce(max(number), -1) from live_parts where stream_id = $1)";

    public const string InsertSql = $"""
        insert into live_parts
            (stream_id, number, is_independent, sequence, generation, track, object_key, bytes, sha256, duration, program_date_time)
        select $1, {Newest} + 1, $10, $2, $3, *
        from unnest($4::text[], $5::text[], $6::bigint[], $7::text[], $8::float8[], $9::timestamptz[])
        """;

    public const string OpenSql = $"""
        {Select} and sequence > (select coalesce(max(sequence), -1) from live_segments where stream_id = $1) order by number, track
        """;

    /// <summary>Those after <c>$2</c>, but at most the newest <c>$3</c>.</summary>
    public const string LaterSql = $"{Select} and number > greatest($2, {Newest} - $3) order by number, track";

    private const string Select = """
        select sequence, track, generation, object_key, bytes, sha256, duration, program_date_time, number, is_independent
        from live_parts where stream_id = $1
        """;

    /// <returns><see langword="null"/> unless the newest part has this object.</returns>
    public static Task<int?> GenerationOfNewestAsync(NpgsqlConnection connection, string streamId, string key, CancellationToken ct) =>
        connection.ScalarAsync<int?>(
            $"select generation from live_parts where stream_id = $1 and number = {Newest} and object_key = $2",
            [streamId, key],
            ct
        );
}
