lock table videos, jobs in share row exclusive mode; -- in the order of every transaction

-- The attempts at a better version. A row also keeps its content from being tried again.
create table optimizations (
    job_id        uuid primary key references jobs (id) on delete cascade,
    video_id      uuid not null references videos (id) on delete cascade,
    version       integer not null,   -- that the job makes
    first_version integer not null,   -- the unoptimised one with the same content
    first_bytes   bigint not null,    -- of its objects
    is_requested  boolean not null,   -- by the owner. Later content of the video is then optimised too
    normalizes    boolean,            -- loudness; null: as the operator has set it
    samples       jsonb,              -- what the plan task has measured so far
    reason        text,               -- why nothing was published
    unique (video_id, version)
);
create index optimizations_requested on optimizations (video_id) where is_requested;

-- The part of renditions that optimising has added. It counts in no quota.
alter table video_usage add column exempt bigint not null default 0;
create index video_usage_exempt on video_usage (owner_id) include (exempt) where exempt > 0 and not is_deleted;
