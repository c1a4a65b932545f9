lock table upload_tokens, videos, jobs, video_versions in access exclusive mode; -- in the order of every transaction

-- Whether an edit removes what shows the video as it was. An upload takes it from its token to its job.
alter table upload_tokens add removes_older boolean not null default false;
alter table videos add removes_older boolean not null default false;
alter table jobs
    add removes_older boolean not null default false,
    add base_version  integer;   -- whose encoded frames it reuses

-- Reading every catalogue would take long, so all stored versions are suspected.
alter table video_versions
    add needs_repair boolean not null default true,
    add replaced_at  timestamptz,
    add audience     text;       -- the video's visibility at that time; null: unknown, so no viewer gets it
alter table video_versions alter needs_repair set default false;
create index video_versions_unrepaired on video_versions (video_id) where needs_repair;
create index jobs_repairs on jobs (state) where kind = 'repair';

-- A repair also keeps the content, so it has a row for the viewing figures and the quota.
alter table optimizations add is_attempt boolean not null default true;

-- Captions belong to a file. Here, an empty key stands for the first upload.
alter table captions add source_key text not null default '', drop constraint captions_pkey, add primary key (video_id, source_key, language);
update captions c set source_key = v.source_key from videos v where v.id = c.video_id and v.source_key is not null;

-- So do chapters and the poster. Those of the served file are in videos, and move here when another file is served.
alter table video_sources
    add was_served        boolean not null default false,
    add was_extracted     boolean not null default false,   -- its subtitles
    add chapters          jsonb,
    add description_start float8,   -- null: the description has other timestamps by now
    add poster            jsonb,
    add poster_at         float8,
    add deleted_captions  text[] not null default '{}';   -- languages that are not extracted again; * for all

create or replace function anchor_description() returns trigger language plpgsql as $$
begin
    if array(select regexp_matches(new.description, '\d+(?::\d\d)+', 'g'))
        <> array(select regexp_matches(old.description, '\d+(?::\d\d)+', 'g')) then
        new.description_start := coalesce((select range_start from video_versions where video_id = new.id and version = new.version), 0);
        update video_sources set description_start = null where video_id = new.id;
    end if;
    return new;
end $$;

alter table caption_jobs add done_from integer not null default 0;

update channels c set playlist_id = null from playlists l where l.id = c.playlist_id and l.owner_id <> c.owner_id;
