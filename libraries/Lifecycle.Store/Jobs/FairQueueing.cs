namespace Lifecycle.Store.Jobs;

/// <summary>
/// Decides whose task is next. Owners take turns according to the time that the pool has spent on each (start-time fair queueing). A turn
/// lasts <see cref="Seconds"/>, so short videos finish one after the other, and a long one delays no other owner. An owner who had no open
/// work goes before those who have just been served.
/// </summary>
internal static class FairQueueing
{
    /// <summary>The length of a turn in slot seconds. Two busy slots use it up in half the time.</summary>
    public const double Seconds = 20;

    /// <summary>The head start of a new or returning owner: enough to process a short video from upload to end.</summary>
    private const double Credit = 3 * Seconds;

    /// <summary>Returns the SQL for the owner of a row's work: its account, or its client if it has none.</summary>
    /// <param name="row">The alias of a row of <c>videos</c> or <c>streams</c>.</param>
    public static string OwnerOf(string row) => $"coalesce({row}.owner_id::text, {row}.client, '')";

    /// <summary>
    /// Whether the run of task $1 must yield to an owner who has credit left and waiting work, but no running task. $2 is
    /// <see cref="Seconds"/>. The newest run of the most served owner yields, if that owner is at least one turn ahead and has no credit
    /// left. So new owners do not stop each other. Each task yields at most once, so it always finishes. Work that the run's
    /// worker could not claim with its capabilities, $3, does not count.
    /// </summary>
    public const string YieldsSql = """
        select coalesce((
            select r.id = $1 from turns o join tasks r on r.owner = o.owner and r.state = 'leased' and not r.is_idle
            cross join lateral (
                select o.served + sum(extract(epoch from clock_timestamp() - l.started_at) * l.slots) as seconds from tasks l
                where l.state = 'leased' and l.owner = o.owner and not l.is_idle) total
            where not exists (select from task_runs before where before.task_id = r.id and before.outcome = 'Preempted')
            and exists (
                select from turns n join turns clock on clock.owner = '*' and n.served < clock.served
                where total.seconds >= clock.served and total.seconds - n.served >= $2
                    and not exists (select from tasks l where l.owner = n.owner and l.state = 'leased' and not l.is_idle)
                and exists (select from tasks w join jobs j on j.id = w.job_id
                    where w.owner = n.owner and w.state = 'runnable' and not w.is_idle and w.run_after < now() - interval '1 s'
                        and w.needs <@ $3 and j.state in ('queued', 'processing')))
            order by total.seconds desc, r.started_at desc, r.id limit 1), false)
        """;

    /// <summary>
    /// Ends the run of task $1 and charges its time to the owner. The row '*' is the clock: the highest time served that any owner had
    /// before an ended run.
    /// </summary>
    public const string ChargeSql = """
        spent as (select t.owner, extract(epoch from clock_timestamp() - coalesce(t.started_at, clock_timestamp())) * t.slots as seconds
            from tasks t where t.id = $1 and not t.is_idle),
        charged as (update turns o set served = o.served + spent.seconds from spent where o.owner = spent.owner
            returning o.served - spent.seconds as before),
        clocked as (update turns o set served = charged.before from charged where o.owner = '*' and o.served < charged.before)
        """;

    /// <summary>
    /// Adds the owner of a video whose first task was created. A new or returning owner starts <see cref="Credit"/> below the clock.
    /// </summary>
    public static Task EnterAsync(NpgsqlConnection connection, Guid videoId, CancellationToken ct) =>
        connection.ExecuteAsync(
            $"""
            with start as materialized (select served - $2 as served from turns where owner = '*'),
            owner as materialized (select {OwnerOf("v")} as name from videos v where v.id = $1),
            back as (update turns set served = start.served from start, owner
                where turns.owner = owner.name and turns.served < start.served)
            insert into turns (owner, served) select name, served from start, owner on conflict (owner) do nothing
            """,
            [videoId, Credit],
            ct
        );

    /// <summary>Deletes owners without open work whom <see cref="EnterAsync"/> would treat as new.</summary>
    public static Task ForgetAsync(LifecycleDatabase database, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            """
            delete from turns o where o.served < (select served - $1 from turns where owner = '*')
            -- Each of these states has its own index. Only finalize tasks wait.
            and not exists (select from tasks t where t.owner = o.owner and t.state = 'waiting' and t.kind = 'finalize')
            and not exists (select from tasks t where t.owner = o.owner and t.state = 'runnable' and not t.is_idle)
            and not exists (select from tasks t where t.owner = o.owner and t.state = 'leased')
            """,
            [Credit],
            ct
        );
}
