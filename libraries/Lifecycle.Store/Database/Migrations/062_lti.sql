lock table users, videos, channels, playlists in share row exclusive mode; -- in the order of every transaction

alter table group_members add column lapses_at timestamptz; -- set for those who came by a launch
create index group_members_lapse on group_members (lapses_at) where lapses_at is not null;

create or replace view user_grants as
select g.user_id, g.video_id, g.playlist_id, g.channel_id, case g.role when 'editor' then u.max_role else g.role end as role
from (
    select user_id, video_id, playlist_id, channel_id, role from grants
    union all
    select m.user_id, g.video_id, g.playlist_id, g.channel_id, g.role from grants g join group_members m on m.group_id = g.group_id
    where m.lapses_at is null or m.lapses_at > now()
) g join grantees u on u.id = g.user_id;

-- The tool's RSA key, encrypted under Accounts:Secret.
create table lti_key (
    is_only     boolean primary key default true check (is_only),
    id          uuid not null,
    private_key bytea not null
);

create table lti_platforms (
    id                    uuid primary key,
    name                  text not null,
    issuer                text not null,
    client_id             text not null,
    deployment_ids        text[] not null,
    authorization_url     text not null,
    token_url             text not null,
    jwks_url              text not null,
    token_audience        text,
    refused_deployment_id text, -- of the last launch that was valid otherwise
    grades_paused_until   timestamptz, -- after a timeout
    unique (issuer, client_id)
);

-- One-time codes: an admin's registers a platform, an instructor's connects the account.
create table lti_codes (
    user_id     uuid not null references users (id) on delete cascade,
    purpose     text not null check (purpose in ('register', 'connect')),
    hash        bytea not null unique,
    key_version integer not null, -- users.api_key_version, which a suspension and a new password raise
    expires_at  timestamptz not null,
    primary key (user_id, purpose)
);

-- By registration, because separate installations of Canvas have the same issuer.
create table lti_identities (
    id           uuid primary key,
    platform_id  uuid not null references lti_platforms (id) on delete cascade,
    subject      text not null,
    user_id      uuid not null references users (id) on delete cascade,
    has_taught   boolean not null,
    is_connected boolean not null default false, -- to an account that no launch has made
    unique (platform_id, subject)
);

create index lti_identities_user on lti_identities (user_id);

create table lti_courses (
    group_id      uuid primary key references groups (id) on delete cascade,
    platform_id   uuid not null references lti_platforms (id) on delete cascade,
    deployment_id text not null,
    context_id    text not null,
    unique (platform_id, deployment_id, context_id)
);

-- What a link in a course names. It opens nothing without the course's grant.
create table lti_links (
    id          uuid primary key default gen_random_uuid(),
    video_id    uuid references videos (id) on delete cascade,
    playlist_id uuid references playlists (id) on delete cascade,
    channel_id  text references channels (id) on delete cascade,
    is_graded   boolean not null,
    check (num_nonnulls(video_id, playlist_id, channel_id) = 1)
);

create unique index lti_links_video on lti_links (video_id, is_graded);
create unique index lti_links_playlist on lti_links (playlist_id, is_graded);
create unique index lti_links_channel on lti_links (channel_id, is_graded);

-- A course that has a link. It is active while it has a grant; without one it is ended if decided, and otherwise requested.
create table lti_uses (
    id          uuid primary key,
    group_id    uuid not null references lti_courses (group_id) on delete cascade,
    video_id    uuid references videos (id) on delete cascade,
    playlist_id uuid references playlists (id) on delete cascade,
    channel_id  text references channels (id) on delete cascade,
    is_decided  boolean not null default false,
    check (num_nonnulls(video_id, playlist_id, channel_id) = 1)
);

create unique index lti_uses_video on lti_uses (video_id, group_id);
create unique index lti_uses_playlist on lti_uses (playlist_id, group_id);
create unique index lti_uses_channel on lti_uses (channel_id, group_id);
create index lti_uses_group on lti_uses (group_id);

create table lti_sessions (
    hash          bytea primary key,
    identity_id   uuid not null references lti_identities (id) on delete cascade,
    key_version   integer not null,
    group_id      uuid not null references lti_courses (group_id) on delete cascade,
    is_instructor boolean not null,
    link_id       uuid, -- as the launch names it
    line_item     text,
    return_url    text, -- this and the next two are for deep linking
    return_data   text,
    takes_grades  boolean not null,
    expires_at    timestamptz not null
);

create index lti_sessions_identity on lti_sessions (identity_id, expires_at);
create index lti_sessions_group on lti_sessions (group_id);
create index lti_sessions_expiry on lti_sessions (expires_at);

-- What a learner has watched of a graded link, and the outbox of that grade.
create table lti_scores (
    id          uuid primary key,
    identity_id uuid not null references lti_identities (id) on delete cascade,
    group_id    uuid not null references lti_courses (group_id) on delete cascade,
    link_id     uuid not null references lti_links (id) on delete cascade,
    line_item   text not null,
    watched     jsonb not null default '{}', -- for each video, a bit for each hundredth
    percent     integer not null default 0 check (percent between 0 and 100),
    changed_at  timestamptz,                 -- of the percent
    due         timestamptz,                 -- during an attempt, the end of its lease
    lease_token bigint,
    attempts    integer not null default 0,
    sent_at     timestamptz,
    error       text,
    unique (identity_id, group_id, link_id, line_item)
);

create index lti_scores_due on lti_scores (due) where due is not null;
create index lti_scores_failing on lti_scores (group_id) where error is not null;
create index lti_scores_group on lti_scores (group_id);
create index lti_scores_link on lti_scores (link_id);
