using Lifecycle.Store.Webhooks;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Lifecycle.Store.Limiting;

public static class LimitStoreServices
{
    /// <summary>Adds quotas and rate limits. A process that accepts uploads adds its <see cref="QuotaPolicy"/>.</summary>
    public static IServiceCollection AddLimitStore(this IServiceCollection services)
    {
        services.TryAddSingleton(QuotaPolicy.None);
        return services.AddLifecycleDatabase().AddStore<RateBuckets>().AddStore<Quotas>();
    }
}

/// <summary>Quotas for accounts without their own, and for clients without an account. 0: no quota.</summary>
/// <param name="DefaultDailyLimit">Videos a day.</param>
/// <param name="ResetHour">The hour (UTC) at which a day begins.</param>
/// <param name="DailyBytes">Bytes a day, including those announced by open uploads.</param>
/// <param name="DailyMinutes">Minutes of video a day, as far as they are known.</param>
/// <param name="DailyOfClient">Videos a day from one client without an account.</param>
public sealed record QuotaPolicy(int DefaultDailyLimit, int ResetHour, long DailyBytes = 0, int DailyMinutes = 0, int DailyOfClient = 0)
{
    /// <summary>For processes that accept no uploads.</summary>
    public static readonly QuotaPolicy None = new(0, 0);
}

/// <param name="Limit">Videos a day; 0: no quota.</param>
/// <param name="Used">Videos of this day, including unfinished and deleted ones.</param>
/// <param name="ResetsAt">The beginning of the next day.</param>
public sealed record QuotaUse(int Limit, long Used, DateTimeOffset ResetsAt);

/// <summary>An account, or a client without one, has used up its daily quota.</summary>
/// <param name="userId"><see cref="Guid.Empty"/> for a client without an account.</param>
/// <param name="isFirst">Whether this is the first refusal of the day, which was published.</param>
/// <param name="bound">The quota in words.</param>
public sealed class QuotaExceededException(Guid userId, QuotaUse use, bool isFirst, string bound)
    : Exception($"The daily quota of {bound} is used up.")
{
    public string Bound => bound;

    public Guid UserId => userId;

    public QuotaUse Use => use;

    public bool IsFirst => isFirst;
}

/// <summary>
/// Limits how many videos an account can upload per day. Counts the account's rows of the day, under a lock on the account's row. A failed
/// upload deletes its row and no longer counts. A deleted video keeps its row and still counts.
/// </summary>
public sealed class Quotas(LifecycleDatabase database, QuotaPolicy policy)
{
    /// <summary>
    /// The day of the transaction's start, which is also the creation time of its videos. $2 is the hour at which a day begins.
    /// </summary>
    private const string Day = """
        (select (date_trunc('day', now() at time zone 'UTC' - make_interval(hours => $2)) + make_interval(hours => $2))
            at time zone 'UTC' as begins) day
        """;

    private const string Today = "v.created_at >= day.begins and v.created_at < day.begins + interval '24 hours'";

    /// <summary>Defines which videos count. Partial uploads (tus) do not, because several of them become one video.</summary>
    private const string Counted = $"v.owner_id = u.id and not v.is_partial and {Today}";

    private const string Use = $"""
        select coalesce(u.daily_quota, $3), (select count(*) from videos v where {Counted}), day.begins + interval '24 hours',
            u.quota_alerted_for is distinct from day.begins
        from users u, {Day} where u.id = $1
        """;

    /// <summary>Bytes and minutes of the day. They include partial uploads and the announced size of open uploads.</summary>
    private const string Amounts = $"""
        select coalesce(sum(coalesce(v.source_bytes, s.total_size, 0)), 0)::bigint,
            coalesce(sum((v.probe ->> 'durationSeconds')::float8), 0) / 60, max(day.begins) + interval '24 hours'
        from {Day} left join videos v on v.owner_id = $1 and {Today}
        left join upload_sessions s on s.video_id = v.id and v.state = 'UPLOADING'
        """;

    private static readonly string _dayOfUpload = Day.Replace("now()", "(select created_at from videos where id = $3)");

    /// <returns>Null if there is no such account.</returns>
    public async Task<QuotaUse?> UseAsync(Guid userId, CancellationToken ct)
    {
        await using var connection = await database.Source.OpenConnectionAsync(ct);
        return (await ReadAsync(connection, userId, ct))?.Use;
    }

    /// <summary>
    /// Checks the account's quota before the transaction inserts a video. Other uploads of the account wait until the transaction ends.
    /// Must run before any video is locked.
    /// </summary>
    /// <param name="isVideo">False for a partial upload, of which only the bytes count.</param>
    /// <exception cref="QuotaExceededException">
    /// The quota is used up. If it is the number of videos, the transaction was committed, because it can contain an alert.
    /// </exception>
    internal async Task AdmitAsync(LifecycleTransaction transaction, Guid userId, bool isVideo, CancellationToken ct)
    {
        if (policy.DailyBytes > 0 || policy.DailyMinutes > 0)
        {
            await AdmitAmountAsync(transaction, userId, ct);
        }

        if (!isVideo)
        {
            return;
        }

        // Uploads without a quota need no lock.
        if (
            await transaction.Connection.ScalarAsync<int>(
                "select coalesce(daily_quota, $2) from users where id = $1",
                [userId, policy.DefaultDailyLimit],
                ct
            ) == 0
        )
        {
            return;
        }

        await transaction.LockAccountAsync(userId, ct);
        if (await ReadAsync(transaction.Connection, userId, ct) is not { Use: { Limit: > 0 } use } read || use.Used < use.Limit)
        {
            return;
        }

        if (read.IsFirst)
        {
            await AlertAsync(transaction, userId, use, ct);
        }

        await transaction.CommitAsync(ct);
        throw new QuotaExceededException(userId, use, read.IsFirst, $"{use.Limit} videos");
    }

    /// <summary>Checks the quota of a client without an account.</summary>
    /// <param name="client">The value of <c>videos.client</c>.</param>
    internal async Task AdmitClientAsync(LifecycleTransaction transaction, string client, CancellationToken ct)
    {
        if (policy.DailyOfClient == 0)
        {
            return;
        }

        await transaction.Connection.ExecuteAsync("select pg_advisory_xact_lock(hashtextextended($1, 0))", [client], ct);
        var (videos, resetsAt) = await transaction.Connection.FirstAsync(
            $"select count(v.id), max(day.begins) + interval '24 hours' from {Day} left join videos v on v.client = $1 and {Today}",
            [client, policy.ResetHour],
            row => (row.GetInt64(0), row.GetFieldValue<DateTimeOffset>(1)),
            ct
        );
        if (videos >= policy.DailyOfClient)
        {
            throw new QuotaExceededException(
                Guid.Empty,
                new(policy.DailyOfClient, videos, resetsAt),
                isFirst: false,
                $"{policy.DailyOfClient} videos without an account"
            );
        }
    }

    /// <summary>Returns the bytes that an open upload gets beside the account's others of the day on which it began.</summary>
    /// <returns>Null if there is no such quota.</returns>
    internal async Task<(long Bytes, DateTimeOffset ResetsAt)?> LeftForAsync(
        NpgsqlConnection connection,
        Guid userId,
        Guid videoId,
        CancellationToken ct
    ) =>
        policy.DailyBytes == 0
            ? null
            : await connection.FirstAsync(
                $"""
                select coalesce(sum(coalesce(v.source_bytes, s.total_size, 0)), 0)::bigint, max(day.begins) + interval '24 hours'
                from {_dayOfUpload} left join videos v on v.owner_id = $1 and v.id <> $3 and {Today}
                left join upload_sessions s on s.video_id = v.id and v.state = 'UPLOADING'
                """,
                [userId, policy.ResetHour, videoId],
                row => (policy.DailyBytes - row.GetInt64(0), row.GetFieldValue<DateTimeOffset>(1)),
                ct
            );

    private async Task AdmitAmountAsync(LifecycleTransaction transaction, Guid userId, CancellationToken ct)
    {
        await transaction.LockAccountAsync(userId, ct);
        var (bytes, minutes, resetsAt) = await transaction.Connection.FirstAsync(
            Amounts,
            [userId, policy.ResetHour],
            row => (row.GetInt64(0), row.GetDouble(1), row.GetFieldValue<DateTimeOffset>(2)),
            ct
        );
        var bound =
            policy.DailyBytes > 0 && bytes >= policy.DailyBytes ? $"{policy.DailyBytes} bytes"
            : policy.DailyMinutes > 0 && minutes >= policy.DailyMinutes ? $"{policy.DailyMinutes} minutes of video"
            : null;
        if (bound is not null)
        {
            throw new QuotaExceededException(userId, new(0, 0, resetsAt), isFirst: false, bound);
        }
    }

    /// <summary>Publishes the first refusal of the day as an event and to webhooks, in the same transaction.</summary>
    private static async Task AlertAsync(LifecycleTransaction transaction, Guid userId, QuotaUse use, CancellationToken ct)
    {
        await transaction.Connection.ExecuteAsync(
            "update users set quota_alerted_for = $2::timestamptz - interval '24 hours' where id = $1",
            [userId, use.ResetsAt.UtcDateTime],
            ct
        );
        await transaction.EnqueueAsync(
            Topology.VideoEvents,
            Topology.QuotaExceededRoutingKey,
            QuotaExceeded.Type,
            userId,
            new QuotaExceeded(userId, use.Limit, use.ResetsAt),
            EventJson.Default.CloudEventQuotaExceeded,
            userId,
            traceParent: null,
            copies: 1,
            ct
        );
        await WebhookOutbox.PublishAsync(
            transaction,
            userId,
            WebhookEvents.QuotaExceeded,
            new QuotaExceededData(use.Limit, use.ResetsAt),
            WebhookJson.Default.QuotaExceededData,
            ct
        );
    }

    private Task<Reading?> ReadAsync(NpgsqlConnection connection, Guid userId, CancellationToken ct) =>
        connection.FirstAsync(
            Use,
            [userId, policy.ResetHour, policy.DefaultDailyLimit],
            row => new Reading(new(row.GetInt32(0), row.GetInt64(1), row.GetFieldValue<DateTimeOffset>(2)), row.GetBoolean(3)),
            ct
        );

    private sealed record Reading(QuotaUse Use, bool IsFirst);
}
