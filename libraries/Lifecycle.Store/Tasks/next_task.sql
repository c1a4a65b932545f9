-- Chooses the task that a worker claims next. It locks nothing, because the video must be locked first.
--   $1 the most jobs that can run in the pool   $2 the worker's slots   $3 the seconds of a turn   $4 the worker's capabilities
--   $5 the kinds of tasks that it can run without a free slot           $6 its id
with claimable as not materialized (
    select t.id, t.job_id, t.video_id, t.owner, t.is_idle, least(t.slots, $2) as slots, t.priority, t.job_sequence, t.ordinal, t.kind,
        t.wanted_at, t.wanted_at is not null and coalesce(t.awaited_until > now(), false) as is_awaited
    from tasks t join jobs j on j.id = t.job_id
    where t.state = 'runnable' and t.run_after <= now() and j.state in ('queued', 'processing') and t.needs <@ $4
        and (t.is_idle or (select count(distinct job_id) from tasks where state = 'leased' and not is_idle) < $1
            or exists (select from tasks l where l.job_id = t.job_id and l.state = 'leased')))
(select t.id, t.job_id, t.video_id, t.slots, t.is_idle, t.is_awaited and t.kind = any($5)
    and not exists (select from tasks l where l.state = 'leased' and l.worker_id = $6 and (l.is_idle or l.owner <> o.owner)) as is_extra
from turns o cross join lateral (
    -- Each owner's first task. Viewers choose only among an owner's tasks, never whose turn it is. Awaited tasks come in the order of
    -- their requests, the short audio first. Of the other wanted ones, the newest is the most likely to be played.
    select * from (
        (select * from claimable where owner = o.owner and not is_idle order by priority desc, job_sequence, ordinal, kind limit 1)
        union all select * from claimable where owner = o.owner and not is_idle and wanted_at is not null) t
    order by priority < 11, not is_awaited, wanted_at is null, kind, case when is_awaited then wanted_at end, wanted_at desc limit 1) t
-- A finalizing task has priority 11, and precedes all turns. Then comes the owner who has had the fewest, running tasks included.
order by t.priority < 11, floor((o.served + coalesce((
    select sum(extract(epoch from clock_timestamp() - l.started_at) * l.slots) from tasks l
    where l.state = 'leased' and l.owner = o.owner and not l.is_idle), 0)) / $3), t.job_sequence limit 1)
-- Idle work comes only if there is no other.
union all (select id, job_id, video_id, slots, is_idle, false from claimable where is_idle
    order by priority desc, job_sequence, ordinal, kind limit 1)
order by is_idle limit 1
