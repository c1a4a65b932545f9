-- Format 4 is applied only after the services of formats 1 to 3 have stopped: they would misread it. This file has the lowest number, so
-- that no other migration locks a table while it waits. A pooler's sessions outlast their service, so quiet ones do not count.
do $$
declare
    running text := (select string_agg(distinct application_name, ', ') from pg_stat_activity
        where datname = current_database() and coalesce(state_change, now()) > now() - interval '1 minute'
            and application_name in ('Upload.Api', 'Live.Api', 'Processing.Worker', 'Streaming.Api'));
begin
    if running is not null then
        raise lock_not_available using message = format(
            'Stop these services of the older release: %s. Going back afterwards needs the backup: docs/administering/upgrade.md', running);
    end if;
end $$;
