-- The parts of Low-Latency HLS. As with segments, a row promises its object, and all tracks commit together. They are kept for a minute.
create table live_parts (
    stream_id         text not null references live_sessions (stream_id) on delete cascade,
    number            integer not null,   -- from 0, over the whole stream
    track             text not null,
    sequence          bigint not null,    -- of its segment
    generation        integer not null,
    is_independent    boolean not null,
    object_key        text not null,
    bytes             bigint not null,
    sha256            text not null,
    duration          double precision not null check (duration > 0),
    program_date_time timestamptz not null,
    primary key (stream_id, number, track)
);
