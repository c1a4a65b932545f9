namespace Lifecycle.Store.Live;

/// <summary>
/// Keeps in a session's row at which ingest its broadcaster and its worker are (ADR 47). An ingest is named by its HOST:PORT, or by the
/// empty string if it is the only one. A killed ingest reports no departures, so counts can be too high, and must never block for long.
/// </summary>
public sealed class IngestPresence(LifecycleDatabase database)
{
    /// <summary>After this time without media, the worker also gives up its connection.</summary>
    private static readonly TimeSpan _silentAfter = TimeSpan.FromSeconds(5);

    /// <summary>Makes this the stream's ingest. Between two broadcasters at the same ingest, that one decides.</summary>
    /// <param name="isSpooled">Whether this ingest records the broadcaster.</param>
    /// <returns><see langword="false"/> if a broadcaster is sending to another ingest.</returns>
    public async Task<bool> TryAddPublisherAsync(string streamId, string ingest, bool isSpooled, CancellationToken ct) =>
        await database.Source.ExecuteAsync(
            """
            update live_sessions set publisher_ingest = $2, published_at = now(), is_spooled = $4,
                publishers = case when publisher_ingest = $2 then publishers + 1 else 1 end
            where stream_id = $1 and (publisher_ingest = $2 or publishers = 0 or greatest(input_at, published_at,
                (select max(received_at) from live_pushes where stream_id = $1)) < now() - $3)
            """,
            [streamId, ingest, _silentAfter, isSpooled],
            ct
        ) == 1;

    public Task RemovePublisherAsync(string streamId, string ingest, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            """
            update live_sessions set publishers = publishers - 1, published_at = case publishers when 1 then now() else published_at end
            where stream_id = $1 and publisher_ingest = $2 and publishers > 0
            """,
            [streamId, ingest],
            ct
        );

    /// <summary>Workers can overlap during a takeover. Only those at the newest one's ingest count.</summary>
    public Task AddPlayerAsync(string streamId, string ingest, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            """
            update live_sessions set player_ingest = $2, players = case when player_ingest = $2 then players + 1 else 1 end
            where stream_id = $1
            """,
            [streamId, ingest],
            ct
        );

    public Task RemovePlayerAsync(string streamId, string ingest, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            "update live_sessions set players = players - 1 where stream_id = $1 and player_ingest = $2 and players > 0",
            [streamId, ingest],
            ct
        );

    public Task<bool> HasPlayerAsync(string streamId, string ingest, CancellationToken ct) =>
        database.Source.ScalarAsync<bool>(
            "select exists (select from live_sessions where stream_id = $1 and player_ingest = $2 and players > 0)",
            [streamId, ingest],
            ct
        );
}
