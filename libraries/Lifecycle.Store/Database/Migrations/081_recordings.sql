-- tus uploads of unknown length, and recordings among them (ADR 89).
alter table videos add column is_tus_recording boolean not null default false;

alter table upload_sessions
    add column is_deferred    boolean not null default false,   -- the length is unknown, and total_size is what is reserved so far
    add column earlier_tails  text[] not null default '{}',     -- the objects between the last whole part and tail_key, in order
    add column copied_bytes   bigint not null default 0,        -- what a recording takes over from the one that it continues
    add column ends_at        timestamptz,                      -- when the server ends an unfinished recording
    add column interrupted_at timestamptz,                      -- when it did; null again once the owner has dismissed the notice
    add column mail_due       timestamptz,
    add column mail_attempts  integer not null default 0,
    drop constraint upload_sessions_total_size_check,
    add constraint upload_sessions_total_size_check check (total_size > 0 or is_deferred);
create index upload_sessions_ending on upload_sessions (ends_at) where ends_at is not null;
create index upload_sessions_interrupted on upload_sessions (owner_id) where interrupted_at is not null;
create index upload_sessions_mail on upload_sessions (mail_due) where mail_due is not null;
