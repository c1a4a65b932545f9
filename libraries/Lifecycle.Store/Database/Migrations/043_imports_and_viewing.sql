alter table videos add column allows_download boolean not null default false;

-- An import drives a video's row in UPLOADING, and outlives that row to say why it failed.
create table imports (
    id              uuid primary key,
    owner_id        uuid not null references users (id) on delete cascade,
    video_id        uuid not null,
    state           text not null default 'queued' check (state in ('queued', 'fetching', 'completed', 'failed', 'cancelled')),
    url             bytea,                        -- encrypted, and erased at the end
    host            text not null,
    file_name       text,
    idempotency_key text,
    request_hash    text not null,
    token           bigint not null,              -- the video's upload_token, unless upload cleanup has taken over
    due             timestamptz default now(),    -- of the next attempt, or the end of the lease
    attempts        integer not null default 0,   -- since the last one that stored more than any before
    resumed_at      bigint not null default 0,    -- the highest offset at which an attempt has continued
    validator       text,                         -- for If-Range
    part_size       integer not null default 0,
    total_size      bigint,
    received        bigint not null default 0,
    reason          text,
    created_at      timestamptz not null default now(),
    ended_at        timestamptz,
    check ((state in ('queued', 'fetching')) = (due is not null)),
    unique (owner_id, idempotency_key)
);
create index imports_owner on imports (owner_id, id desc);
create index imports_due on imports (due) where due is not null;
create index imports_ended on imports (ended_at) where ended_at is not null;

-- Sums of players' beacons. Nothing in them identifies a viewer.
create table viewing_days (
    video_id uuid not null references videos (id) on delete cascade,
    day      date not null,                       -- UTC
    version  integer not null,
    counts   bigint[] not null,                   -- in the order of ViewingCounts
    primary key (video_id, day, version)
);
create index viewing_days_day on viewing_days (day);

-- The last batch of each Streaming.Api process, so that one whose response was lost is not added twice.
create table viewing_batches (
    process uuid primary key,
    number  bigint not null,
    at      timestamptz not null default now()
);

-- At the commit, when it is known whether the deletion can be undone. Also follows the previous release's deletions.
create function forget_viewing() returns trigger language plpgsql security definer set search_path = public, pg_temp as $$
declare
    deleted uuid := to_jsonb(old) ->> tg_argv[0];
begin
    delete from viewing_days where video_id = deleted
        and exists (select from videos where id = deleted and state = 'DELETED')
        and not exists (select from restorable_videos where video_id = deleted);
    return null;
end $$;
create constraint trigger forget_viewing after update of state on videos initially deferred
    for each row when (new.state = 'DELETED') execute function forget_viewing('id');
create constraint trigger forget_viewing after delete on restorable_videos initially deferred
    for each row execute function forget_viewing('video_id');
