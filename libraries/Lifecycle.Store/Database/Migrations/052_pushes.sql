lock table live_sessions, videos in access exclusive mode; -- in the order of every transaction

alter table live_sessions
    drop constraint live_sessions_state_check,
    add constraint live_sessions_state_check check (state in ('reserved', 'encoding', 'parked', 'waiting', 'recording', 'closed')),
    add is_spooled  boolean not null default false,             -- the last broadcaster's ingest records it, so its worker does not
    add wait_reason text;                                       -- why the pool has no slot

-- One connection of a broadcaster, whose media an ingest spools. It is locked after its session.
create table live_pushes (
    id                    uuid primary key,
    stream_id             text not null references live_sessions on delete cascade,
    generation            integer not null,                     -- of its rows in live_recordings
    began_at              timestamptz not null default now(),
    ended_at              timestamptz,                          -- when the broadcaster left
    is_finished           boolean not null default false,       -- no piece will follow
    received_milliseconds bigint not null default 0,
    received_at           timestamptz,                          -- when that last grew
    stored_milliseconds   bigint not null default 0,            -- the end of the last piece
    stored_bytes          bigint not null default 0,
    next_piece            integer not null default 0,
    dropping_since        timestamptz,
    silence               interval not null default '0',        -- since the last report, without the time in which none could arrive
    checked_at            timestamptz not null default now(),
    unique (stream_id, generation)
);
create index live_pushes_open on live_pushes (stream_id) where not is_finished;

-- A piece's place in its push. Null for the transport streams that workers record.
alter table live_recordings add start_milliseconds bigint, add end_milliseconds bigint;

-- What a broadcast's recording lacks, as sentences for its owner.
alter table videos add recording_losses text[];
