-- Public keys whose owners sign playback tokens for their private videos. No private key is stored.
create table signing_keys (
    id          uuid primary key,                          -- the tokens' kid
    owner_id    uuid not null references users (id) on delete cascade,
    name        text not null,
    public_key  bytea not null,                            -- SubjectPublicKeyInfo, P-256
    is_platform boolean not null default false,            -- true: Upload.Api signs with it, and derives the private key from the id
    created_at  timestamptz not null default now()
);
create index signing_keys_owner on signing_keys (owner_id, id);
create unique index signing_keys_platform on signing_keys (owner_id) where is_platform;

-- Set when a video that became private is taken back from the chunk store. A deletion there then no longer deletes the video here.
alter table chunk_uploads add column withdrawn_at timestamptz;
