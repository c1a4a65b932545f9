lock table users, streams in access exclusive mode; -- in the order of every transaction

-- A channel is locked before its streams. A key is a MAC of the id and the salt, so a new salt is a new key.
create table channels (
    id                text primary key,
    owner_id          uuid not null references users on delete cascade,
    key_salt          uuid not null default gen_random_uuid(),
    title             text not null,
    visibility        text not null check (visibility in ('public', 'unlisted', 'private')),
    latency           text not null check (latency in ('normal', 'low')),
    reconnect_seconds integer not null,
    slots             integer not null,
    passthrough       boolean not null,
    is_rehearsal      boolean not null,
    playlist_id       uuid references playlists on delete set null,
    next_start_at     timestamptz,
    refusal           text,                                     -- why the last push with the right key started no broadcast
    created_at        timestamptz not null default now()
);
create index on channels (owner_id);
create index on channels (playlist_id);

alter table streams
    add key_salt          uuid,                                 -- null: the key depends on the id alone, as earlier releases issue it
    add channel_id        text references channels on delete set null,
    add is_rehearsal      boolean not null default false,
    add reconnect_seconds integer;
create index streams_channel on streams (channel_id, accepted_at desc, id desc) where channel_id is not null;
create unique index streams_on_channel on streams (channel_id) where status not in ('COMPLETE', 'FAILED');

alter table restream_targets add channel_id text references channels on delete cascade, add check (num_nonnulls(stream_id, channel_id) = 1);
create index on restream_targets (channel_id);

-- A random number for each page that plays a broadcast. It counts for seconds, so it need not survive a crash.
create unlogged table live_viewers (
    stream_id text not null,
    viewer    bigint not null,
    seen_at   timestamptz not null default now(),
    primary key (stream_id, viewer)
);
