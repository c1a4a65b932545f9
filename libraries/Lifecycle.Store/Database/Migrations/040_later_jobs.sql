lock table videos, jobs, tasks in access exclusive mode;

-- The kind of a job that release 09ba5978 cannot run. That release fails on an unknown kind, so the column kind has one that it knows.
alter table jobs add column later_kind text;

-- Its workers claim whatever run_after allows. The tasks of such a job have that time here instead.
alter table tasks add column later_run_after timestamptz;

create function hide_later_task() returns trigger language plpgsql security definer set search_path = public, pg_temp as $$
begin
    if new.run_after < 'infinity' and (select later_kind is not null from jobs where id = new.job_id) then
        new.later_run_after := new.run_after;
        new.run_after := 'infinity';
    end if;
    return new;
end $$;
create trigger hide_new before insert on tasks for each row execute function hide_later_task();
create trigger hide_again before update of run_after on tasks for each row when (old.later_run_after is not null)
    execute function hide_later_task();
