using Lifecycle.Store.Descriptions;

namespace Lifecycle.Store.Trash;

/// <summary>Keeps what is deleted, so that it can be restored (ADR 84).</summary>
public sealed class TrashCan(LifecycleDatabase database, IOptions<VideoOptions> options)
{
    /// <summary>Whether the configuration sets the period, so that admins cannot.</summary>
    public bool IsFixed => options.Value.UndoHours is not null;

    /// <summary>How long what is deleted now can be restored.</summary>
    public async Task<TimeSpan> PeriodAsync(CancellationToken ct) =>
        options.Value.UndoHours is { } hours
            ? TimeSpan.FromHours(hours)
            : TimeSpan.FromDays(await database.Source.ScalarAsync<int>("select trash_days from site", [], ct));

    /// <summary>A grant belongs to two things that can be in the trash, so deletions and restorations run one at a time.</summary>
    /// <remarks>This comes before every other lock.</remarks>
    internal static Task LockAsync(LifecycleTransaction transaction, CancellationToken ct) =>
        transaction.Connection.ExecuteAsync("select pg_advisory_xact_lock(hashtextextended('trash', 0))", [], ct);

    /// <summary>Takes a playlist, channel or group with all that depends on it.</summary>
    /// <remarks>The caller has the lock, and deletes its row next.</remarks>
    internal static Task PutAsync(LifecycleTransaction transaction, string kind, object id, TimeSpan period, CancellationToken ct) =>
        transaction.Connection.ExecuteAsync(
            "select move_to_trash($1, $2, $3, $4::uuid)",
            [kind, $"{id}", period, transaction.Actor?.UserId],
            ct
        );
}
