-- Where a stream's broadcaster and worker are connected. An ingest is named by HOST:PORT, or by '' if it is the only one.
alter table live_sessions
    add publisher_ingest text not null default '',
    add publishers       integer not null default 0,
    add published_at     timestamptz,
    add player_ingest    text not null default '',
    add players          integer not null default 0;

alter table tasks
    add encoders     text[] not null default '{}', -- what a worker's ffmpeg needs to claim it
    add hashed_bytes bigint,                       -- how far this chunk has brought the source's SHA-256
    add hash_state   bytea;
