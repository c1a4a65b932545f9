-- Each lets a client without an account upload one video for the owner. Only the token's hash is kept.
create table upload_tokens (
    id         uuid primary key,
    owner_id   uuid not null references users (id) on delete cascade,
    hash       bytea not null unique,
    max_bytes  bigint not null check (max_bytes > 0),
    title      text check (char_length(title) between 1 and 255),          -- for the video; null: derived from the file name
    visibility text check (visibility in ('public', 'unlisted', 'private')),   -- for the video; null: the default
    video_id   uuid,                                  -- its latest upload. No reference: deleting a failed upload must not wait for the token's lock
    created_at timestamptz not null default now(),
    expires_at timestamptz not null,                  -- no upload can begin after this
    kept_until timestamptz not null                   -- until then the token can finish and query its upload
);
create index upload_tokens_owner on upload_tokens (owner_id, id desc);
create index upload_tokens_kept on upload_tokens (kept_until);
