-- A login's token is worth something as long as its row is here.
create table logins (
    id         uuid primary key,
    user_id    uuid not null references users (id) on delete cascade,
    client     text not null check (char_length(client) <= 200),   -- the User-Agent, so that people know their devices
    created_at timestamptz not null default now(),
    expires_at timestamptz not null
);
create index logins_user on logins (user_id, id);

-- A closed account signs in nowhere; its row goes when all that it owned is gone.
alter table users add column closed_at timestamptz;
create index users_closed on users (closed_at) where closed_at is not null;
