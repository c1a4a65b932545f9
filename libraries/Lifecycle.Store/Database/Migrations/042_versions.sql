lock table upload_tokens, videos, jobs, video_versions, sweeps in access exclusive mode; -- in the order of every transaction

-- In every table, a null source_key stands for the first upload: videos/ID/source.
alter table videos
    add column source_key text,
    add column replaces   uuid,                             -- this row is only the upload of that video's next file
    add column poster     jsonb,                            -- the object that the owner chose
    add column poster_at  double precision,                 -- its source time; null: an uploaded image
    add column is_edited  boolean not null default false;   -- it can have objects that release 09ba5978 does not know
create index videos_replaces on videos (replaces) where replaces is not null;
alter table upload_tokens add column replaces uuid;

-- The files of edited videos. Object cleanup deletes a row when neither its video, a kept version nor an unfinished job uses it.
create table video_sources (
    video_id   uuid not null references videos (id) on delete cascade,
    source_key text,
    file_name  text,
    bytes      bigint not null,
    sha256     bytea
);
create unique index video_sources_key on video_sources (video_id, coalesce(source_key, ''));

alter table video_versions
    add column source_key   text,
    add column played_until timestamptz;   -- of a replaced version that is kept: when a viewer who began at the switch reaches its end
create index video_versions_kept on video_versions (played_until) where played_until is not null;

-- All tasks of a job read the same part of the same file, whatever is published meanwhile.
alter table jobs
    add column edit        text,           -- why an ingest job makes a later version
    add column source_key  text,
    add column range_start double precision not null default 0,
    add column range_end   double precision;
create function pin_job_source() returns trigger language plpgsql security definer set search_path = public, pg_temp as $$
declare
    served record;
begin
    select p.source_key, p.range_start, p.range_end into served
    from videos v join video_versions p on p.video_id = v.id and p.version = v.version where v.id = new.video_id and v.is_edited;
    if found then
        new.source_key := served.source_key;
        new.range_start := served.range_start;
        new.range_end := served.range_end;
        new.later_kind := coalesce(new.later_kind, new.kind);
    end if;
    return new;
end $$;
create trigger pin_source before insert on jobs for each row execute function pin_job_source();

-- Posters that are being written. Object cleanup leaves them alone until then.
create table poster_uploads (
    video_id uuid not null references videos (id) on delete cascade,
    key      text not null,
    until    timestamptz not null,
    primary key (video_id, key)
);

-- Object cleanup of release 09ba5978 would delete the new file, the poster and the kept versions, so it no longer sees edited videos.
alter table sweeps rename to all_sweeps;
alter table all_sweeps add column purges boolean not null default false;   -- whether a CDN has a version that is no longer served
create view sweeps as select video_id, due from all_sweeps s where not (select is_edited from videos where id = s.video_id);
