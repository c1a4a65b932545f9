lock table videos, video_sources, restorable_videos in share row exclusive mode;

-- Slides belong to a file, and times are its seconds (ADR 87). An empty key stands for the first upload.
create table slides (
    id          uuid primary key,
    video_id    uuid not null references videos (id) on delete cascade,
    source_key  text not null,
    starts_at   float8 not null,
    complete_at float8 not null,
    ends_at     float8 not null,
    text        text not null,
    picture     bytea not null,
    bytes       integer not null,
    is_approved boolean not null default false
);
alter table slides alter picture set storage external;   -- a JPEG does not compress
create index slides_video on slides (video_id, source_key, starts_at);

-- When a worker with Tesseract last ran.
create table slide_readers (is_only boolean primary key default true check (is_only), last_seen timestamptz not null);

create trigger count_slides after insert or delete on slides for each row execute function count_captions();

-- As triggers, these also follow a deletion or an object cleanup by release 1.0.0.
create function forget_slides() returns trigger language plpgsql security definer set search_path = public, pg_temp as $$
declare
    video uuid := to_jsonb(old) ->> tg_argv[0];
begin
    if tg_table_name = 'video_sources' then
        delete from slides where video_id = video and source_key = coalesce(old.source_key, '');
    elsif (select state = 'DELETED' from videos where id = video) and not exists (select from restorable_videos where video_id = video) then
        delete from slides where video_id = video;
    end if;
    return null;
end $$;
create constraint trigger forget_slides after update of state on videos initially deferred
    for each row when (new.state = 'DELETED') execute function forget_slides('id');
create constraint trigger forget_slides after delete on restorable_videos initially deferred
    for each row execute function forget_slides('video_id');
create trigger forget_slides after delete on video_sources for each row execute function forget_slides('video_id');
