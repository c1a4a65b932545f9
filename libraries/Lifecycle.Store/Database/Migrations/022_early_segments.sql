-- Segments that players can load before their version is READY. A row is a promise: its objects are in the store, and stay in the finished version.
-- If a task was repeated, its segments are here twice, and those with the lower sequence number count.
create table early_segments (
    job_id      uuid not null references jobs (id) on delete cascade,
    sequence    bigint generated always as identity,
    lease_token bigint not null,                      -- of the run that stored them
    first       integer not null check (first >= 0),  -- the index of its first segment in each track
    is_sound    boolean not null,
    part        jsonb not null,                       -- a catalogue with these segments alone
    primary key (job_id, sequence)
);
create index early_segments_first on early_segments (job_id) where first = 0;
