-- What lists are ordered by and searched for. The transactions that change a video keep these tables. They are not columns and indexes of videos,
-- because building an index would stop all writes to that table.
create table video_order (
    video_id   uuid primary key references videos (id) on delete cascade,
    owner_id   uuid,
    title      text collate "C" not null,             -- in lower case
    updated_at timestamptz not null
);
create index video_order_title on video_order (owner_id, title, video_id);
create index video_order_updated on video_order (owner_id, updated_at desc, video_id desc);

create table video_words (
    video_id uuid primary key references videos (id) on delete cascade,
    owner_id uuid,
    words    tsvector not null                        -- and marks for owner, visibility and tags, which are no words: @ID, +public, #tag
);
create index video_words_owner on video_words (owner_id, video_id desc);
create index video_words_words on video_words using gin (words) with (fastupdate = off);   -- every search would read the list of pending updates

-- Older videos are added in the background, newest first. One row: those with lower ids are missing. No row: none is.
create table unindexed_videos (below uuid primary key);
insert into unindexed_videos values ('ffffffff-ffff-ffff-ffff-ffffffffffff');

-- The part of the catalogue that lists show. Null: written before this migration, and not yet added.
alter table video_versions add column summary jsonb;
