lock table users in share row exclusive mode;

create table second_factors (
    user_id         uuid primary key references users (id) on delete cascade,
    id              uuid not null,      -- new with each app, so that earlier guesses no longer count
    secret          bytea not null,     -- encrypted under Accounts:Secret
    last_step       bigint not null,    -- the 30 seconds of the last accepted code; no code up to them works again
    recovery_hashes bytea[] not null,
    created_at      timestamptz not null default now()
);

-- The address is that at the time of the change, so that changing it next hides nothing.
create table second_factor_mails (
    id            uuid primary key,
    user_id       uuid not null references users (id) on delete cascade,
    email         text not null,
    change        text not null,
    mail_due      timestamptz not null default now(),
    mail_attempts integer not null default 0,
    created_at    timestamptz not null default now()
);
create index second_factor_mails_user on second_factor_mails (user_id);

alter table lti_sessions add column has_code boolean not null default false;
