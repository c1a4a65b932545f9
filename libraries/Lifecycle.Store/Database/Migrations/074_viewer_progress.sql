-- An upgrade records nothing new until an admin turns it on.
alter table site add column keeps_progress boolean not null default false;
update site set keeps_progress = not exists (select from users) and not exists (select from videos);

alter table users add column keeps_progress boolean not null default true;

-- Null for what was added before this column existed.
alter table playlist_entries add column added_at timestamptz;
alter table playlist_entries alter column added_at set default now();

-- What an account has played, in a file's milliseconds. Only that account reads it.
create table viewer_progress (
    user_id     uuid not null references users (id) on delete cascade,
    video_id    uuid not null references videos (id) on delete cascade,
    source_key  text not null,
    played      int4multirange not null,
    is_finished boolean not null,
    stopped_at  integer not null,
    playlist_id uuid, -- in which it was opened
    updated_at  timestamptz not null default now(),
    primary key (user_id, video_id)
);

create index viewer_progress_video on viewer_progress (video_id);

-- A playlist whose owner asks who has finished its videos. Asking again gives another id, which only pages with the notice know.
create table completion_requests (
    playlist_id uuid primary key references playlists (id) on delete cascade,
    id          uuid not null,
    created_at  timestamptz not null default now()
);

create table completions (
    playlist_id uuid not null references completion_requests (playlist_id) on delete cascade,
    user_id     uuid not null references users (id) on delete cascade,
    video_id    uuid not null references videos (id) on delete cascade,
    source_key  text not null,
    played      int4multirange not null,
    is_finished boolean not null,
    primary key (playlist_id, user_id, video_id)
);

create index completions_user on completions (user_id);
create index completions_video on completions (video_id);

create function finishes(played int4multirange, shown int4multirange) returns boolean language sql immutable parallel safe as $$
    select ((select sum(upper(r) - lower(r)) from unnest(played * shown) r)
        >= 0.9 * (select sum(upper(r) - lower(r)) from unnest(shown) r)) is true
$$;

-- A trim can finish a video for those who have watched all that is left. That is not stored, because the trim can be undone.
create function finishes_served(video uuid, file text, played int4multirange) returns boolean language sql stable parallel safe as $$
    select exists (
        select from videos v join video_versions p on p.video_id = v.id and p.version = v.version
        where v.id = video and v.version > 1 and coalesce(p.source_key, '') = file and finishes(played, int4multirange(int4range(
            (1000 * p.range_start)::int, (1000 * (p.range_start + coalesce((p.media ->> 'durationSeconds')::float8, 0)))::int))))
$$;

-- Who has a grant for a playlist. Members by an LMS's launch watch there, and have its gradebook.
create view course_members as
select playlist_id, user_id, null::uuid as group_id, role = 'viewer' as is_learner, null::text as listed_name, email is null as hides_email
from grants where playlist_id is not null and user_id is not null
union all
select g.playlist_id, m.user_id, m.group_id, g.role = 'viewer' and m.role = 'member' and m.lapses_at is null, m.listed_name, m.hides_email
from grants g join group_members m using (group_id) where g.playlist_id is not null;

create function forget_completions() returns trigger language plpgsql security definer set search_path = public, pg_temp as $$
begin
    if tg_table_name = 'grants' then
        delete from completions c where playlist_id = old.playlist_id
            and not exists (select from course_members m where m.playlist_id = c.playlist_id and m.user_id = c.user_id);
    else
        delete from completions c where user_id = old.user_id
            and not exists (select from course_members m where m.playlist_id = c.playlist_id and m.user_id = c.user_id);
    end if;
    return null;
end $$;

create constraint trigger forget_completions after delete on group_members initially deferred
    for each row execute function forget_completions();
create constraint trigger forget_completions after delete on grants initially deferred
    for each row when (old.playlist_id is not null) execute function forget_completions();

create or replace function forget_viewing() returns trigger language plpgsql security definer set search_path = public, pg_temp as $$
declare
    deleted uuid := to_jsonb(old) ->> tg_argv[0];
begin
    if exists (select from videos where id = deleted and state = 'DELETED')
        and not exists (select from restorable_videos where video_id = deleted)
    then
        delete from viewing_days where video_id = deleted;
        delete from viewer_progress where video_id = deleted;
        delete from completions where video_id = deleted;
    end if;
    return null;
end $$;
