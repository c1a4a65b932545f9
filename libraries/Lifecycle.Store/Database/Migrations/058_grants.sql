lock table users, videos, channels, playlists in share row exclusive mode; -- in the order of every transaction

create table groups (
    id         uuid primary key,
    name       text not null,
    created_at timestamptz not null default now()
);

create table group_members (
    group_id   uuid not null references groups (id) on delete cascade,
    user_id    uuid not null references users (id) on delete cascade,
    role       text not null check (role in ('member', 'manager')),
    created_at timestamptz not null default now(),
    primary key (group_id, user_id)
);

create index group_members_user on group_members (user_id, group_id);

-- Gives one person or group a role for one video, playlist or channel.
create table grants (
    id          uuid primary key,
    video_id    uuid references videos (id) on delete cascade,
    playlist_id uuid references playlists (id) on delete cascade,
    channel_id  text references channels (id) on delete cascade,
    user_id     uuid references users (id) on delete cascade,
    group_id    uuid references groups (id) on delete cascade,
    role        text not null check (role in ('viewer', 'editor')),
    created_at  timestamptz not null default now(),
    check (num_nonnulls(video_id, playlist_id, channel_id) = 1 and num_nonnulls(user_id, group_id) = 1)
);

create unique index grants_video on grants (video_id, coalesce(user_id, group_id));
create unique index grants_playlist on grants (playlist_id, coalesce(user_id, group_id));
create unique index grants_channel on grants (channel_id, coalesce(user_id, group_id));
create index grants_user on grants (user_id);
create index grants_group on grants (group_id);

-- playlists.video_ids as rows, to find a video's playlists. A key to videos would lock them after the playlist.
create table playlist_entries (
    playlist_id uuid not null references playlists (id) on delete cascade,
    video_id    uuid not null,
    added_by    uuid,  -- the video's owner, if that is not the playlist's. This is the consent to the playlist's audience
    primary key (playlist_id, video_id)
);

create index playlist_entries_video on playlist_entries (video_id);
create index playlist_entries_added_by on playlist_entries (added_by) where added_by is not null;

insert into playlist_entries (playlist_id, video_id) select distinct id, unnest(video_ids) from playlists;

create function keep_playlist_entries() returns trigger language plpgsql security definer set search_path = public, pg_temp as $$
begin
    delete from playlist_entries where playlist_id = new.id and video_id <> all(new.video_ids);
    insert into playlist_entries (playlist_id, video_id) select new.id, unnest(new.video_ids) on conflict do nothing;
    return null;
end $$;

create trigger keep_playlist_entries after insert or update of video_ids on playlists
    for each row execute function keep_playlist_entries();

-- The videos that a playlist's grants and share links open: not a recording that its channel keeps private until it is published.
create view playlist_videos as
select e.playlist_id, e.video_id, l.owner_id as playlist_owner_id, e.added_by
from playlist_entries e
join playlists l on l.id = e.playlist_id
join videos v on v.id = e.video_id and v.owner_id in (l.owner_id, e.added_by)
where not exists (select from streams s where s.video_id = v.id and s.has_private_recording and v.privacy = 'private');

-- The same for a channel, which also opens no rehearsal.
create view channel_videos as
select s.channel_id, s.video_id
from streams s
join channels c on c.id = s.channel_id
join videos v on v.id = s.video_id and v.owner_id = c.owner_id
where not s.is_rehearsal and not (s.has_private_recording and v.privacy = 'private');

-- The accounts whose grants count, and the highest role that each can have.
create view grantees as
select id, case role when 'viewer' then 'viewer' else 'editor' end as max_role from users where closed_at is null and disabled_at is null;

-- Each account's grants, with those of its groups.
create view user_grants as
select g.user_id, g.video_id, g.playlist_id, g.channel_id, case g.role when 'editor' then u.max_role else g.role end as role
from (
    select user_id, video_id, playlist_id, channel_id, role from grants
    union all
    select m.user_id, g.video_id, g.playlist_id, g.channel_id, g.role from grants g join group_members m on m.group_id = g.group_id
) g join grantees u on u.id = g.user_id;

-- One row for each way in which an account has a role for a video. A playlist's owner edits what its editors have added.
create view granted_videos as
select g.user_id, g.video_id, g.role from user_grants g where g.video_id is not null
union all
select g.user_id, p.video_id, g.role from user_grants g join playlist_videos p on p.playlist_id = g.playlist_id
union all
select g.user_id, c.video_id, g.role from user_grants g join channel_videos c on c.channel_id = g.channel_id
union all
select u.id, p.video_id, u.max_role from playlist_videos p join grantees u on u.id = p.playlist_owner_id where p.added_by is not null;

-- The videos that the share links of playlists and channels open.
create view linked_videos as
select s.id as link_id, p.video_id from share_links s join playlist_videos p on p.playlist_id = s.playlist_id
union all
select s.id, c.video_id from share_links s join channel_videos c on c.channel_id = s.channel_id;
