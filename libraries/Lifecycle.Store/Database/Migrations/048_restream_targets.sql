-- Other servers to which the ingest sends a broadcast. The ingest reports status and error while it does.
create table restream_targets (
    id uuid primary key,
    stream_id text references streams on delete cascade,
    name text not null,
    url text not null,
    encrypted_key bytea not null,
    is_enabled boolean not null,
    status text not null default 'idle' check (status in ('idle', 'connecting', 'live', 'retrying')),
    error text,
    reported_at timestamptz,
    created_at timestamptz not null default now()
);

create index on restream_targets (stream_id);
