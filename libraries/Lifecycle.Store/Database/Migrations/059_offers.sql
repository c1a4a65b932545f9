lock table users in access exclusive mode;
lock table videos, channels, playlists in share row exclusive mode; -- in the order of every transaction

-- The address that the account has proved, in lower case. It counts only while it is the account's address.
alter table users add column verified_email text;

update users set verified_email = lower(email) where id::text in (
    select resource_id from audit_log where action = 'user.create' and details ->> 'by' in ('invitation', 'configuration')
    except select resource_id from audit_log where action = 'user.change_email');

create unique index groups_name on groups (lower(name));

alter table group_members
    add column offered_to  text,                            -- the address whose offer the account has accepted, in lower case
    add column by_sso      boolean not null default false,  -- a claim has added the member, and can remove it
    add column hides_email boolean not null default false;  -- a manager has named the account by its id, and must not learn its address

alter table grants add column email text; -- the address that the owner typed; null if the grant was made by id

-- A membership or a grant that waits until its link is used, or its address is verified.
create table offers (
    id            uuid primary key,
    group_id      uuid references groups (id) on delete cascade,
    video_id      uuid references videos (id) on delete cascade,
    playlist_id   uuid references playlists (id) on delete cascade,
    channel_id    text references channels (id) on delete cascade,
    email         text not null,
    role          text not null,
    created_by    uuid not null references users (id) on delete cascade,
    salt          uuid not null default gen_random_uuid(),        -- the link to pass on is derived from it and Accounts:Secret
    mailed_hash   bytea unique,                                   -- of the token in the mail, which is generated when that is sent
    mail          text not null check (mail in ('none', 'pending', 'sent', 'failed')),
    mail_due      timestamptz not null default now(),
    mail_attempts integer not null default 0,
    created_at    timestamptz not null default now(),
    expires_at    timestamptz not null,
    check (num_nonnulls(group_id, video_id, playlist_id, channel_id) = 1),
    check (case when group_id is null then role in ('viewer', 'editor') else role in ('member', 'manager') end)
);

create unique index offers_address on offers (lower(email), coalesce(group_id::text, video_id::text, playlist_id::text, channel_id));
create index offers_group on offers (group_id, id);
create index offers_video on offers (video_id);
create index offers_playlist on offers (playlist_id);
create index offers_channel on offers (channel_id);
create index offers_creator on offers (created_by);
create index offers_due on offers (mail_due) where mail = 'pending';
