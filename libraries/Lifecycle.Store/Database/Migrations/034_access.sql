alter table users drop constraint users_role_check;
alter table users add constraint users_role_check check (role in ('viewer', 'user', 'admin'));
alter table users add column disabled_at timestamptz;   -- set while the account is suspended

-- Single-use links, and the outbox of their mails. Using a link deletes its row. Tokens are stored as SHA-256 only.
create table account_links (
    id            uuid primary key,
    kind          text not null check (kind in ('invitation', 'registration', 'reset', 'email')),
    email         text not null,
    role          text not null,                                  -- of the account that the link creates
    user_id       uuid references users (id) on delete cascade,   -- the account that the link changes
    created_by    uuid references users (id) on delete cascade,   -- an admin
    shown_hash    bytea unique,                                   -- of the token that its creator got
    mailed_hash   bytea unique,                                   -- of the token in the mail, which is generated when that is sent
    mail_due      timestamptz,                                    -- null: nothing to send
    mail_attempts integer not null default 0,
    mail_error    text,
    created_at    timestamptz not null default now(),
    expires_at    timestamptz not null
);
create unique index account_links_invited on account_links (lower(email)) where kind = 'invitation';
create index account_links_user on account_links (user_id);
create index account_links_creator on account_links (created_by);
create index account_links_due on account_links (mail_due) where mail_due is not null;

-- Who an account is at an OpenID provider.
create table identities (
    issuer  text not null,
    subject text not null,
    user_id uuid not null references users (id) on delete cascade,
    primary key (issuer, subject),
    unique (user_id, issuer)
);

-- Of ID tokens that were exchanged for a login, until these are too old anyway.
create table used_nonces (
    hash       bytea primary key,
    expires_at timestamptz not null
);

-- Finds the running streams of accounts that may no longer publish.
create index streams_running on streams (owner_id) where status not in ('COMPLETE', 'FAILED');
