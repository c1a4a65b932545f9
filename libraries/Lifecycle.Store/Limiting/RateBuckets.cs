using System.Collections.Concurrent;

namespace Lifecycle.Store.Limiting;

/// <summary>The rate and capacity of a token bucket.</summary>
/// <param name="Policy">The policy's name in the RateLimit-Policy header.</param>
/// <param name="PerSecond">Tokens added per second.</param>
/// <param name="Burst">Tokens in a full bucket.</param>
public sealed record RateLimit(string Policy, double PerSecond, int Burst)
{
    /// <summary>Time in which one token is added, in whole microseconds, which is the resolution of Postgres.</summary>
    public TimeSpan Cost { get; } = TimeSpan.FromMicroseconds(Math.Ceiling(1_000_000 / PerSecond));

    /// <summary>Time in which an empty bucket fills.</summary>
    public TimeSpan Window => Burst * Cost;
}

/// <param name="Debt">Time until the bucket is full again.</param>
public sealed record RateDecision(RateLimit Limit, bool Admitted, TimeSpan Debt)
{
    /// <summary>Number of requests that would be admitted now.</summary>
    public long Remaining => Math.Max(0, (Limit.Window - Debt).Ticks / Limit.Cost.Ticks);

    public int FullAfterSeconds => Seconds(Debt);

    /// <summary>Seconds until the next request is admitted, at least 1.</summary>
    public int RetryAfterSeconds => Math.Max(1, Seconds(Debt + Limit.Cost - Limit.Window));

    private static int Seconds(TimeSpan time) => (int)Math.Ceiling(Math.Max(0, time.TotalSeconds));
}

/// <summary>
/// Token buckets that all replicas share. A bucket is stored as the time at which it is full again (generic cell rate algorithm), so one
/// statement takes a token or refuses it under the row's lock. The statement reads the clock once, when the request arrives. Otherwise a
/// request that waited for the lock could be admitted by one reading and refused by the next.
/// </summary>
public sealed class RateBuckets(LifecycleDatabase database, TimeProvider time)
{
    /// <summary>Maximum number of refusals in memory. Beyond it all are dropped.</summary>
    private const int MaxKept = 10_000;

    /// <summary>Buckets that have been full for this long are deleted. A missing row is a full bucket.</summary>
    private static readonly TimeSpan _keepFull = TimeSpan.FromMinutes(1);

    /// <summary>Refusals by key, repeated without asking the database until the bucket gets its next token.</summary>
    private readonly ConcurrentDictionary<string, (RateDecision Refusal, long At)> _refused = new();

    public async Task<RateDecision> TakeAsync(string key, RateLimit limit, CancellationToken ct)
    {
        if (
            _refused.TryGetValue(key, out var kept)
            && kept.Refusal.Limit == limit
            && kept.Refusal.Debt - time.GetElapsedTime(kept.At) is var debt
            && debt + limit.Cost > limit.Window
        )
        {
            return kept.Refusal with { Debt = debt };
        }

        var decision = await AskAsync(key, limit, ct);
        if (decision.Admitted)
        {
            _refused.TryRemove(key, out _);
            return decision;
        }

        if (_refused.Count >= MaxKept)
        {
            _refused.Clear();
        }

        _refused[key] = (decision, time.GetTimestamp());
        return decision;
    }

    private async Task<RateDecision> AskAsync(string key, RateLimit limit, CancellationToken ct) =>
        (
            await database.Source.FirstAsync(
                """
                insert into rate_buckets as bucket (key, full_at, seen_at, admitted) select $1, arrived + $2, arrived, true
                    from clock_timestamp() arrived
                on conflict (key) do update set
                    admitted = greatest(bucket.full_at, excluded.seen_at) + $2 <= excluded.seen_at + $3,
                    full_at = greatest(bucket.full_at, excluded.seen_at)
                        + case when greatest(bucket.full_at, excluded.seen_at) + $2 <= excluded.seen_at + $3 then $2 else interval '0' end,
                    seen_at = excluded.seen_at
                returning admitted, full_at - seen_at
                """,
                [key, limit.Cost, limit.Window],
                row => new RateDecision(limit, row.GetBoolean(0), row.GetTimeSpan(1)),
                ct
            )
        )!;

    /// <summary>Returns a token, for a request that does not count after all.</summary>
    public Task ReturnAsync(string key, RateLimit limit, CancellationToken ct)
    {
        _refused.TryRemove(key, out _);
        return database.Source.ExecuteAsync("update rate_buckets set full_at = full_at - $2 where key = $1", [key, limit.Cost], ct);
    }

    public Task<int> ForgetFullAsync(CancellationToken ct) =>
        database.Source.ExecuteAsync("delete from rate_buckets where full_at < now() - $1", [_keepFull], ct);
}
