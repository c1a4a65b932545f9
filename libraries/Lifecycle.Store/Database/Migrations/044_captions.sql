lock table videos, jobs, restorable_videos in share row exclusive mode;

-- The four arrays are the cues. Times are milliseconds of the untrimmed video.
create table captions (
    video_id   uuid not null references videos (id) on delete cascade,
    language   text collate "C" not null,
    label      text not null,
    origin     text not null check (origin in ('automatic', 'embedded', 'owner')),
    bytes      integer not null,
    updated_at timestamptz not null default now(),
    starts     integer[] not null,
    ends       integer[] not null,
    texts      text[] not null,
    settings   text[] not null,
    primary key (video_id, language)
);

-- Which words the served version's part of a track has.
create table spoken_words (
    video_id uuid not null references videos (id) on delete cascade,
    language text collate "C" not null,
    owner_id uuid,
    words    tsvector not null,
    primary key (video_id, language)
);
alter table spoken_words alter words set storage external;   -- searches would decompress them
create index spoken_words_owner on spoken_words (owner_id, video_id desc);
create index spoken_words_words on spoken_words using gin (words) with (fastupdate = off);

-- Where they are spoken. Times are milliseconds of the served version.
create table spoken_passages (
    video_id uuid not null,
    language text collate "C" not null,
    ordinal  integer not null,
    words    tsvector not null,
    starts   integer[] not null,
    texts    text[] not null,
    primary key (video_id, language, ordinal),
    foreign key (video_id, language) references spoken_words on delete cascade
);

-- What an unfinished job is to do, and the cues that it has so far.
create table caption_jobs (
    job_id     uuid primary key references jobs (id) on delete cascade,
    video_id   uuid not null,
    language   text not null,
    subtitles  jsonb,
    done_until integer not null default 0,
    starts     integer[] not null default '{}',
    ends       integer[] not null default '{}',
    texts      text[] not null default '{}'
);
create index caption_jobs_video on caption_jobs (video_id);

create function count_captions() returns trigger language plpgsql security definer set search_path = public, pg_temp as $$
begin
    update video_usage u set renditions = greatest(0, renditions + coalesce(new.bytes, 0) - coalesce(old.bytes, 0)), due = now()
    where video_id = coalesce(new.video_id, old.video_id) and exists (select from videos where id = u.video_id);
    return null;
end $$;
create trigger count_captions after insert or update or delete on captions for each row execute function count_captions();

-- A deleted video keeps its row. Its words go when it can no longer be restored, also if the previous release deletes it.
create function forget_captions() returns trigger language plpgsql security definer set search_path = public, pg_temp as $$
declare
    video uuid := to_jsonb(old) ->> tg_argv[0];
begin
    if (select state = 'DELETED' from videos where id = video) and not exists (select from restorable_videos where video_id = video) then
        delete from captions where video_id = video;
        delete from spoken_words where video_id = video;
        delete from caption_jobs where video_id = video;
    end if;
    return null;
end $$;
create constraint trigger forget_captions after update of state on videos initially deferred
    for each row when (new.state = 'DELETED') execute function forget_captions('id');
create constraint trigger forget_captions after delete on restorable_videos initially deferred
    for each row execute function forget_captions('video_id');
