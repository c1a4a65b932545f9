lock table users, videos in access exclusive mode; -- in the order of every transaction

alter table users add column display_name text;

alter table videos
    add column chapters jsonb,                               -- set by the owner, in source time
    add column description_start float8 not null default 0;  -- the source time that 0:00 means in the description

-- Timestamps refer to the version that their author saw. A change to the words around them must not move them.
create function anchor_description() returns trigger language plpgsql as $$
begin
    if array(select regexp_matches(new.description, '\d+(?::\d\d)+', 'g'))
        <> array(select regexp_matches(old.description, '\d+(?::\d\d)+', 'g')) then
        new.description_start := coalesce((select range_start from video_versions where video_id = new.id and version = new.version), 0);
    end if;
    return new;
end $$;

create trigger anchor_description before update of description on videos for each row execute function anchor_description();

create table playlists (
    id          uuid primary key,
    owner_id    uuid not null references users (id) on delete cascade,
    title       text not null,
    description text not null default '',
    visibility  text not null default 'private' check (visibility in ('public', 'unlisted', 'internal', 'private')),
    video_ids   uuid[] not null default '{}',  -- in order. Readers skip deleted videos and those of other owners
    created_at  timestamptz not null default now(),
    updated_at  timestamptz not null default now()
);

create index playlists_owner on playlists (owner_id, id);

-- Each link has its own signing key. Deleting the key ends the link and every playback token that it gave out.
create table share_links (
    id            uuid primary key references signing_keys (id) on delete cascade,
    playlist_id   uuid references playlists (id) on delete cascade,
    video_id      uuid references videos (id) on delete cascade,
    secret_hash   bytea not null unique,
    password_hash text,
    expires_at    timestamptz not null,
    check (num_nonnulls(playlist_id, video_id) = 1)
);

create index share_links_playlist on share_links (playlist_id);
create index share_links_video on share_links (video_id);
