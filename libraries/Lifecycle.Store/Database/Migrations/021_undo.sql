-- Deleted videos that can be restored. A table of its own, so that no column or index of videos is built while the platform runs.
create table restorable_videos (
    video_id uuid primary key references videos (id) on delete cascade,
    until    timestamptz not null
);
create index restorable_videos_until on restorable_videos (until);

-- The account that a message concerns. Subscribers read it from a header, and need not ask the database.
alter table outbox add column owner_id uuid;
