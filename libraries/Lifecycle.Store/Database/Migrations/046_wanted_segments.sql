lock table videos, jobs, tasks in access exclusive mode;

-- The segments that a video's first version will have, from its plan until it is READY.
create table outlines (
    job_id  uuid primary key references jobs (id) on delete cascade,
    outline jsonb not null
);

alter table tasks
    add wanted_at     timestamptz,                  -- since when viewers want it; it then precedes its owner's other tasks
    add awaited_until timestamptz,                  -- renewed while a request waits for it
    add wanted_tracks text[] not null default '{}',
    add served_tracks text[] not null default '{}'; -- renditions that earlier runs have made for viewers
create index tasks_wanted on tasks (owner) where state = 'runnable' and wanted_at is not null;

-- All that Streaming.Api can do to the queue. It takes no lock on the video, so it skips locked rows; waiting requests call it again.
create function want_segment(job uuid, is_audio boolean, track text, awaited integer, following integer) returns void
language plpgsql security definer set search_path = public, pg_temp as $$
begin
    perform set_config('synchronous_commit', 'off', true);
    update tasks set wanted_at = coalesce(wanted_at, now()), wanted_tracks = array_remove(wanted_tracks, track) || track,
        awaited_until = case when ordinal = awaited then now() + interval '3 s' else awaited_until end
    where id in (
        select t.id from tasks t join outlines o on o.job_id = t.job_id
        where t.job_id = job and t.kind = case when is_audio then 'audio' else 'chunk' end and t.ordinal in (awaited, following)
            and t.state in ('runnable', 'leased') and track <> all (t.served_tracks)
            and o.outline -> 'tracks' @> jsonb_build_array(jsonb_build_object('name', track))
        for no key update of t skip locked);
end $$;
