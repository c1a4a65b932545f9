using Lifecycle.Store.Jobs;
using Lifecycle.Store.Transitions;

namespace Lifecycle.Store.Edge;

public static class EdgeStoreServices
{
    public static IServiceCollection AddEdgeStore(this IServiceCollection services) =>
        services.AddLifecycleDatabase().AddStore<EdgeCopies>();
}

/// <summary>
/// Stores the edge copies. A copy has the id of its job, in the chunk store too. The chunk store never accepts a deleted id again, so a new
/// attempt needs a new id, while a repeated task keeps its id. A copy's state is its job's. Private videos have no copy, because nodes
/// serve everyone.
/// </summary>
public sealed class EdgeCopies(LifecycleDatabase database)
{
    /// <summary>Lower than the priority of the jobs that make videos READY.</summary>
    private const int Priority = 2;

    /// <summary>
    /// SQL: the state of the edge copy of video <c>v</c>, as a name of <see cref="Lifecycle.Contracts.Chunks.EdgeState"/>.
    /// </summary>
    internal const string StateSql = $"""
        (case when v.state <> 'READY' or not {AccessSql.IsOpen} then 'None' else coalesce(
            (select case j.state when 'completed' then 'Ready' when 'failed' then 'Failed' when 'cancelled' then 'Failed' else 'Placing' end
             from edge_copies e join jobs j on j.id = e.id where e.video_id = v.id and e.is_wanted and j.version = v.version),
            case when v.edge then 'Placing' else 'None' end) end)
        """;

    /// <summary>SQL: the id of the edge copy of video <c>v</c>, if the served version is completely placed.</summary>
    internal const string ReadySql = """
        (select e.id from edge_copies e join jobs j on j.id = e.id
         where e.video_id = v.id and e.is_wanted and j.version = v.version and j.state = 'completed')
        """;

    /// <summary>
    /// Sets whether the owner wants an edge copy, which overrides popularity. Places a copy or removes the existing one. A failed copy is
    /// started again.
    /// </summary>
    /// <returns>NotAllowed if there is no READY version to copy, or the video is private.</returns>
    public async Task<TransitionOutcome> SetAsync(Guid videoId, bool isWanted, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        if (await transaction.LockVideoAsync(videoId, ct) is not { } video || !VideoLifecycle.IsVisible(video.State))
        {
            return TransitionOutcome.Missing;
        }

        if (isWanted && !await IsCopyableAsync(transaction, video, ct))
        {
            return TransitionOutcome.NotAllowed;
        }

        await transaction.Connection.ExecuteAsync("update videos set edge = $2 where id = $1", [videoId, isWanted], ct);
        if (!isWanted || !await HasCopyAsync(transaction, video, JobLifecycle.LostNames, ct))
        {
            await GiveUpAsync(transaction, video, ct);
        }

        if (isWanted)
        {
            await PlaceAsync(transaction, video, ct);
        }

        await transaction.AuditAsync(isWanted ? "video.add_edge" : "video.remove_edge", videoId, ct);
        await transaction.CommitAsync(ct);
        return TransitionOutcome.Moved;
    }

    /// <summary>
    /// Gives up copies of versions that are no longer served and of private videos, and places wanted copies that are missing.
    /// </summary>
    /// <param name="popularViews">Number of views from which a video gets a copy if its owner has not decided. Null: none does.</param>
    public async Task ReconcileAsync(long? popularViews, int most, CancellationToken ct)
    {
        foreach (var videoId in await DueAsync(popularViews, most, ct))
        {
            await using var transaction = await database.BeginAsync(ct);
            if (await transaction.LockVideoAsync(videoId, ct) is not { } video)
            {
                continue;
            }

            // Checked again under the lock: another worker may have been faster, or the owner may have declined the copy.
            var isCopyable = await IsCopyableAsync(transaction, video, ct);
            if (!isCopyable || !await HasCopyAsync(transaction, video, [], ct))
            {
                await GiveUpAsync(transaction, video, ct);
            }

            if (
                isCopyable
                && await transaction.Connection.ScalarAsync<bool>(
                    "select edge is distinct from false from videos where id = $1",
                    [videoId],
                    ct
                )
            )
            {
                await PlaceAsync(transaction, video, ct);
            }

            await transaction.Connection.ExecuteAsync("delete from missing_copies where video_id = $1", [videoId], ct);
            await transaction.CommitAsync(ct);
        }
    }

    /// <returns>The catalogue (JSON) of the version that was copied, or <see langword="null"/> if the copy is no longer wanted.</returns>
    public Task<string?> CatalogueAsync(Guid copyId, CancellationToken ct) =>
        database.Source.ScalarAsync<string>(
            """
            select p.catalogue::text from edge_copies e join jobs j on j.id = e.id
                join video_versions p on p.video_id = e.video_id and p.version = j.version
            where e.id = $1 and e.is_wanted
            """,
            [copyId],
            ct
        );

    /// <summary>
    /// Lists unwanted copies that no running task can recreate. The order is random, so that one that cannot be removed does not block the
    /// others.
    /// </summary>
    public async Task<IReadOnlyList<Guid>> ListUnwantedAsync(int most, CancellationToken ct) =>
        await database.Source.ListAsync(
            """
            select e.id from edge_copies e where not e.is_wanted
            and not exists (select from tasks t where t.job_id = e.id and t.state = 'leased') order by random() limit $1
            """,
            [most],
            row => row.GetGuid(0),
            ct
        );

    /// <summary>Called when the chunk store has removed the copy.</summary>
    public Task DeleteRowAsync(Guid copyId, CancellationToken ct) =>
        database.Source.ExecuteAsync("delete from edge_copies where id = $1 and not is_wanted", [copyId], ct);

    /// <summary>
    /// Gives up a copy that is to be deleted in the chunk store. <see cref="ReconcileAsync"/> places another if one is wanted.
    /// </summary>
    public async Task MarkLostAsync(Guid copyId, CancellationToken ct)
    {
        await using var transaction = await database.BeginAsync(ct);
        var videoId = await transaction.Connection.ScalarAsync<Guid>(
            "select video_id from edge_copies where id = $1 and is_wanted",
            [copyId],
            ct
        );
        if (videoId != default && await transaction.LockVideoAsync(videoId, ct) is { } video)
        {
            await GiveUpAsync(transaction, video, ct);
            await transaction.CommitAsync(ct);
        }
    }

    /// <summary>Adds to the view counts of videos that still exist.</summary>
    public Task AddViewsAsync(IReadOnlyDictionary<Guid, long> views, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            """
            insert into video_views (video_id, count) select v.id, seen.count from unnest($1, $2) as seen (id, count)
                join videos v using (id) order by v.id
            on conflict (video_id) do update set count = video_views.count + excluded.count
            """,
            [views.Keys.ToArray(), views.Values.ToArray()],
            ct
        );

    private Task<List<Guid>> DueAsync(long? popularViews, int most, CancellationToken ct) =>
        database.Source.ListAsync(
            $"""
            select e.video_id from edge_copies e join videos v on v.id = e.video_id join jobs j on j.id = e.id
            where e.is_suspect and e.is_wanted and (v.state <> 'READY' or v.version <> j.version or not {AccessSql.IsOpen})
            union
            select video_id from missing_copies
            union
            select v.id from video_views w join videos v on v.id = w.video_id
            where w.count >= $1 and v.edge is null and v.state = 'READY' and {AccessSql.IsOpen}
                and not exists (select from edge_copies e where e.video_id = v.id and e.is_wanted)
            limit $2
            """,
            [popularViews ?? long.MaxValue, most],
            row => row.GetGuid(0),
            ct
        );

    private static async Task<bool> IsCopyableAsync(LifecycleTransaction transaction, LockedVideo video, CancellationToken ct) =>
        video.State == VideoState.Ready
        && await transaction.Connection.ScalarAsync<bool>($"select {AccessSql.IsOpen} from videos v where id = $1", [video.Id], ct);

    /// <summary>Whether a copy of the served version exists with its job in none of the excepted states.</summary>
    private static Task<bool> HasCopyAsync(LifecycleTransaction transaction, LockedVideo video, string[] except, CancellationToken ct) =>
        transaction.Connection.ScalarAsync<bool>(
            """
            select exists (select from edge_copies e join jobs j on j.id = e.id
            where e.video_id = $1 and e.is_wanted and j.version = $2 and j.state <> all($3))
            """,
            [video.Id, video.Version, except],
            ct
        );

    /// <summary>Cancels the copy's job, too. Deletes its dead letters, because a replay would place the copy again.</summary>
    private static async Task GiveUpAsync(LifecycleTransaction transaction, LockedVideo video, CancellationToken ct)
    {
        var copyId = await transaction.Connection.ScalarAsync<Guid>(
            "update edge_copies set is_wanted = false where video_id = $1 and is_wanted returning id",
            [video.Id],
            ct
        );
        if (copyId != default && await transaction.LockJobAsync(copyId, ct) is { } job)
        {
            await transaction.MoveAsync(
                job,
                video,
                JobTrigger.Cancelled,
                new(FailureCategory.Cancelled, "The edge copy is no longer needed.", null, IsPermanent: true),
                ct
            );
            await transaction.Connection.ExecuteAsync("delete from dead_letters where job_id = $1", [copyId], ct);
        }
    }

    /// <summary>Creates a copy and its job, unless there is one.</summary>
    private static async Task PlaceAsync(LifecycleTransaction transaction, LockedVideo video, CancellationToken ct)
    {
        if (
            !await transaction.Connection.ScalarAsync<bool>(
                "select exists (select from edge_copies where video_id = $1 and is_wanted)",
                [video.Id],
                ct
            )
        )
        {
            var jobId = await JobStore.InsertAsync(
                transaction,
                video,
                JobTrigger.Created,
                new(JobKind.Edge, video.Version, Priority: Priority),
                ct
            );
            await transaction.Connection.ExecuteAsync("insert into edge_copies (id, video_id) values ($1, $2)", [jobId, video.Id], ct);
        }
    }
}
