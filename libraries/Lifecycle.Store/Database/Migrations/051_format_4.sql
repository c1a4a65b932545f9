-- Older services and migration commands read this name at their start, and so refuse to start.
alter table schema_migrations rename to applied_migrations;
create function refuse_older_release() returns boolean language plpgsql as $$
begin
    raise 'A newer release has upgraded this database. To go back, restore the backup from before that: docs/administering/upgrade.md';
end $$;
create view schema_migrations as select * from applied_migrations where refuse_older_release();

-- A job has its true kind, and repeats what the kind defines. A task has its true owner and time.
drop function hide_later_task, pin_job_source, check_recording, store_visibility, note_outdated_video cascade;
alter table jobs drop constraint jobs_kind_check, add is_idle boolean not null default false, add sends_webhooks boolean not null default true;
alter table tasks add is_idle boolean not null default false;
alter table tasks rename encoders to needs;
update jobs set kind = later_kind where later_kind <> kind;
update jobs set kind = 'optimize', is_idle = true, sends_webhooks = false where edit = 'optimize';
update tasks t set is_idle = true, owner = coalesce(v.owner_id::text, v.client, '') from videos v where t.owner = 'idle' and v.id = t.video_id;
update tasks set run_after = later_run_after, needs = array_remove(needs, 'edit-lists') where later_run_after is not null;
alter table jobs drop later_kind;
alter table tasks drop later_run_after;
drop index tasks_claim, jobs_one_live_per_version;
create index tasks_claim on tasks (is_idle, owner, priority desc, job_sequence, ordinal, kind) where state = 'runnable';
create index tasks_idle on tasks (priority desc, job_sequence, ordinal, kind) where state = 'runnable' and is_idle;
create unique index jobs_one_live_per_version on jobs (video_id, version)
    where (kind = 'ingest' or edit is not null) and state not in ('completed', 'failed', 'cancelled');

drop view sweeps;
alter table all_sweeps rename to sweeps;
insert into unindexed_videos select 'ffffffff-ffff-ffff-ffff-ffffffffffff' where exists (table outdated_videos) on conflict do nothing;
delete from unindexed_videos where below < (select below from unindexed_videos order by below desc limit 1);
drop table outdated_videos;

-- An older Streaming.Api checks nothing at its start, and would take 'internal' for open. With a new name, all its queries fail.
alter table videos rename visibility to privacy;
comment on column videos.privacy is 'The visibility, as the API calls it.';
drop trigger suspect_copies on videos;
create or replace function suspect_copies() returns trigger language plpgsql security definer set search_path = public, pg_temp as $$
begin
    update edge_copies set is_suspect = true where video_id = new.id and not is_suspect;
    update chunk_uploads set is_suspect = true
    where video_id = new.id and not is_suspect and (new.state = 'DELETED' or new.privacy not in ('public', 'unlisted'));
    return null;
end $$;
create trigger suspect_copies after update of state, version, privacy on videos for each row
    when (new.state <> 'READY' or new.privacy not in ('public', 'unlisted') or new.version is distinct from old.version)
    execute function suspect_copies();
create or replace view videos_without_copy as
select v.id from videos v where v.edge and v.state = 'READY' and v.privacy in ('public', 'unlisted')
    and not exists (select from edge_copies e where e.video_id = v.id and e.is_wanted);
alter table videos drop constraint videos_visibility, add check (privacy in ('public', 'unlisted', 'internal', 'private'));
update videos set privacy = 'internal' where is_internal;
alter table videos drop is_internal;
