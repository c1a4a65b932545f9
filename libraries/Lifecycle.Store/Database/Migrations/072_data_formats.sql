-- Features that an older release would misread (ADR 81). The highest format here is that of the data; without a row it is 4.
create table used_features (name text primary key, format integer not null, first_used_at timestamptz not null default now());

-- The highest format that a session reads. Release 1.0.0 names none.
create function format_of(application_name text) returns integer language sql immutable
as $$ select coalesce(substring(application_name from ' format ([0-9]{1,4})$')::integer, 4) $$;

-- Services and migration commands read this name at their start, and so refuse data of a later format.
alter table applied_migrations rename to migration_log;
create view applied_migrations as select * from migration_log
where case when exists (select from used_features where format > format_of(current_setting('application_name')))
    then refuse_older_release() else true end;

-- Streaming.Api reads nothing at its start, and any service can come back after a lost connection. So a schema at the front of an older
-- session's search path hides the main tables from it: "$user" for release 1.0.0, and format_N for later ones.
create function fence_older_services() returns void language plpgsql set search_path = public, pg_temp as $$
declare
    used constant integer := (select max(format) from used_features);
    fence text; hidden text;
begin
    for fence in select unnest(array['upload_api', 'live_api', 'processing_worker', 'streaming_api']) where used > 4
        union select 'format_' || generate_series(5, used - 1) loop
        execute format('create schema if not exists %1$I; grant usage on schema %1$I to public', fence);
        foreach hidden in array array['users', 'videos', 'playlists', 'streams', 'channels'] loop
            execute format('create or replace view %I.%I as select refuse_older_release()', fence, hidden);
        end loop;
    end loop;
end $$;

-- Records a feature's first use, or returns the older services that prevent it. A pooler's sessions outlast their service, so quiet ones
-- do not count.
create function use_feature(feature text, needed integer) returns text language plpgsql security definer set search_path = public, pg_temp as $$
declare
    older text;
begin
    if exists (select from used_features where name = feature) then
        return null;
    end if;
    older := (select string_agg(distinct substring(application_name from '/([^ ]+)'), ', ') from pg_stat_activity
        where datname = current_database() and coalesce(state_change, now()) > now() - interval '1 minute'
            and application_name like 'videoplatform/%' and format_of(application_name) < needed);
    if older is null then
        lock table used_features in share row exclusive mode;
        insert into used_features values (feature, needed) on conflict do nothing;
        perform fence_older_services();
    end if;
    return older;
end $$;
