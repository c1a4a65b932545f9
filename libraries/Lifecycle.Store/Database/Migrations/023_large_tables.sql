-- Keeps the cost of frequent statements independent of the number of finished videos. Writes wait while the indexes are built.
-- The locks come first, so that a busy table does not make the migration begin again after most of its work.
lock table live_sessions, videos, video_order, jobs, tasks, task_runs, dead_letters, edge_copies, webhook_deliveries
    in share row exclusive mode;

create index tasks_video on tasks (video_id);
create index edge_copies_video on edge_copies (video_id);
create index dead_letters_job on dead_letters (job_id);
create index dead_letters_video on dead_letters (video_id);
create index live_sessions_unswept on live_sessions (created_at) where state = 'closed' and sweeps < 2;

-- Lists of a rare state, and the admins' lists of all accounts.
create index videos_unready on videos (state, owner_id, id) where state not in ('READY', 'DELETED');
create index jobs_uncompleted on jobs (state, id) where state <> 'completed';
create index webhook_deliveries_undelivered on webhook_deliveries (webhook_id, state, id) where state <> 'delivered';
create index video_order_all_title on video_order (title, video_id);
create index video_order_all_updated on video_order (updated_at desc, video_id desc);

-- A total is the sum of its rows. Triggers append each change in the transaction that makes it, so the sum is exact, no writer waits for
-- another, and services need not know of this table. Upload.Api periodically replaces the rows of a total with one.
create table totals (
    kind   text not null check (kind in ('jobs', 'processed', 'bytes')),
    name   text not null,                             -- jobs: the state; processed: the worker that finished them; bytes: empty
    amount bigint not null
);

create function output_bytes(output jsonb) returns bigint language sql immutable as $$
    select coalesce(sum((file ->> 'bytes')::bigint), 0)::bigint from jsonb_array_elements(output -> 'files') file
$$;

create function total_jobs() returns trigger language plpgsql security definer set search_path = public, pg_temp as $$
begin
    insert into totals (kind, name, amount)
    select kind, name, sum(amount)
    from (values ('jobs', old.state, -1), ('jobs', new.state, 1), ('bytes', '', output_bytes(new.output) - output_bytes(old.output)))
        as change (kind, name, amount)
    where name is not null group by kind, name having sum(amount) <> 0;
    return null;
end $$;
create trigger totals after insert or delete or update of state, output on jobs for each row execute function total_jobs();

create function total_sources() returns trigger language plpgsql security definer set search_path = public, pg_temp as $$
declare
    change bigint := coalesce(case when new.state <> 'DELETED' then new.source_bytes end, 0)
        - coalesce(case when old.state <> 'DELETED' then old.source_bytes end, 0);
begin
    if change <> 0 then
        insert into totals (kind, name, amount) values ('bytes', '', change);
    end if;
    return null;
end $$;
create trigger totals after insert or delete or update of state, source_bytes on videos for each row execute function total_sources();

create function total_completed_run() returns trigger language plpgsql security definer set search_path = public, pg_temp as $$
begin
    insert into totals (kind, name, amount) select 'processed', new.worker_id, 1 from tasks where id = new.task_id and kind = 'finalize';
    return null;
end $$;
create trigger totals after update of outcome on task_runs for each row
    when (new.outcome = 'Completed' and old.outcome is distinct from 'Completed') execute function total_completed_run();

-- Runs before the deletion, because the task's runs are deleted with it.
create function total_deleted_task() returns trigger language plpgsql security definer set search_path = public, pg_temp as $$
begin
    insert into totals (kind, name, amount)
    select 'processed', worker_id, -1 from task_runs where task_id = old.id and outcome = 'Completed';
    return old;
end $$;
create trigger totals before delete on tasks for each row when (old.kind = 'finalize') execute function total_deleted_task();

insert into totals (kind, name, amount)
select 'jobs', state, count(*) from jobs group by state
union all
select 'processed', r.worker_id, count(*) from task_runs r join tasks t on t.id = r.task_id
where t.kind = 'finalize' and r.outcome = 'Completed' group by r.worker_id
union all
select 'bytes', '', coalesce(sum(source_bytes), 0) from videos where state <> 'DELETED'
union all
select 'bytes', '', coalesce(sum(output_bytes(output)), 0) from jobs where output is not null;
