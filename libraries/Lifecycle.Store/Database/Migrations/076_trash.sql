-- An upgrade changes no period.
alter table site add column trash_days integer not null default 1 check (trash_days between 0 and 365);
update site set trash_days = 30 where not exists (select from users) and not exists (select from videos);

-- Deleted playlists, channels and groups (ADR 84). Deleted videos are in restorable_videos.
create table trash (
    id          text primary key,
    kind        text not null check (kind in ('playlist', 'channel', 'group')),
    owner_id    uuid references users (id) on delete cascade,
    title       text not null,
    is_takedown boolean not null, -- an admin has deleted another account's
    deleted_at  timestamptz not null default now(),
    until       timestamptz not null
);

create index trash_owner on trash (owner_id);
create index trash_until on trash (until);

-- The rows that a deletion has removed. A source such as streams.channel_id stands for a reference that it has set to null.
create table trashed_rows (
    entry_id text not null references trash (id) on delete cascade,
    source   text not null,
    user_id  uuid references users (id) on delete cascade, -- whose right or record it is
    data     jsonb not null
);

create index trashed_rows_entry on trashed_rows (entry_id, source);
create index trashed_rows_user on trashed_rows (user_id);

-- A restored group lacks its members from single sign-on until they sign in. What they have finished waits for them.
alter table completions add column spared_until timestamptz;

create or replace function forget_completions() returns trigger language plpgsql security definer set search_path = public, pg_temp as $$
begin
    if tg_table_name = 'grants' then
        delete from completions c where playlist_id = old.playlist_id and (spared_until > now()) is not true
            and not exists (select from course_members m where m.playlist_id = c.playlist_id and m.user_id = c.user_id);
    else
        delete from completions c where user_id = old.user_id
            and not exists (select from course_members m where m.playlist_id = c.playlist_id and m.user_id = c.user_id);
    end if;
    return null;
end $$;

create function shelve(entry text, source text, condition text, user_column text default 'null') returns void language plpgsql as $$
begin
    execute format(
        'with removed as (delete from %I t where %s returning t.*)
        insert into trashed_rows select $1, $2, %s::uuid, to_jsonb(removed) from removed', source, condition, user_column)
    using entry, source;
end $$;

-- Keeps a playlist, channel or group with all that depends on it. The caller then deletes its row, in the same transaction.
create function move_to_trash(kind text, entry text, period interval, deleted_by uuid) returns void language plpgsql
security definer set search_path = public, pg_temp as $$
declare
    key constant text := case kind when 'channel' then '$1' else '$1::uuid' end;
    its constant text := format('%I = %s', kind || '_id', key);
    own jsonb; courses uuid[];
begin
    execute format('select to_jsonb(t) from %I t where id = %s for update', kind || 's', key) into own using entry;
    if own is null or period <= interval '0' then
        return;
    end if;

    insert into trash (id, kind, owner_id, title, is_takedown, until)
    values (entry, kind, (own ->> 'owner_id')::uuid, coalesce(own ->> 'title', own ->> 'name'),
        ((own ->> 'owner_id')::uuid <> deleted_by) is true, now() + period);
    insert into trashed_rows values (entry, kind || 's', null, own - 'playlist_id');

    courses := array(select playlist_id from grants where kind = 'group' and group_id::text = entry and playlist_id is not null);
    perform shelve(entry, 'grants', its, 'user_id'), shelve(entry, 'offers', its, 'created_by'), shelve(entry, 'lti_uses', its);

    if kind = 'group' then
        perform shelve(entry, 'group_members', its || ' and not by_sso and lapses_at is null', 'user_id');
        perform shelve(entry, 'completions', format('playlist_id = any(%L::uuid[]) and not exists (
            select from course_members m where m.playlist_id = t.playlist_id and m.user_id = t.user_id)', courses), 'user_id');
        insert into trashed_rows select entry, 'lti_scores.link_id', null,
            jsonb_build_object('id', s.id, 'link_id', l.id, 'group_id', s.group_id, 'playlist_id', l.playlist_id)
        from lti_scores s join lti_links l on l.id = s.link_id where s.group_id = entry::uuid;
        update lti_scores set link_id = null, lease_token = null where group_id = entry::uuid;
        perform shelve(entry, 'lti_progress', 'score_id in (select id from lti_scores where group_id = $1::uuid)',
            '(select i.user_id from lti_scores s join lti_identities i on i.id = s.identity_id where s.id = score_id)');
        perform shelve(entry, 'lti_scores', its, '(select user_id from lti_identities where id = identity_id)');
        perform shelve(entry, 'lti_courses', its);
        return;
    end if;

    execute format('with links as (delete from share_links where %s returning *),
        keys as (delete from signing_keys where id in (select id from links) returning *)
        insert into trashed_rows select $1, ''signing_keys'', owner_id, to_jsonb(keys) from keys
        union all select $1, ''share_links'', keys.owner_id, to_jsonb(links) from links join keys using (id)', its) using entry;

    if kind = 'playlist' then
        insert into trashed_rows select entry, 'lti_scores.link_id', null::uuid,
            jsonb_build_object('id', s.id, 'link_id', l.id, 'group_id', s.group_id, 'playlist_id', l.playlist_id)
        from lti_scores s join lti_links l on l.id = s.link_id where l.playlist_id = entry::uuid
        union all select entry, 'channels.playlist_id', null, jsonb_build_object('channel_id', id, 'playlist_id', playlist_id)
        from channels where playlist_id = entry::uuid;
        perform shelve(entry, 'completions', its, 'user_id');
        perform shelve(entry, 'completion_requests', its), shelve(entry, 'playlist_entries', its);
    else
        insert into trashed_rows select entry, 'streams.channel_id', null::uuid, jsonb_build_object('id', id, 'channel_id', channel_id)
        from streams where channel_id = entry
        union all select entry, 'channels.playlist_id', null, jsonb_build_object('channel_id', id, 'playlist_id', playlist_id)
        from channels where id = entry and playlist_id is not null;
        perform shelve(entry, 'restream_targets', its);
    end if;

    perform shelve(entry, 'lti_links', its);
end $$;

-- What a suspension or a demotion revokes must not come back from the trash. As a trigger, this also follows release 1.0.0.
create function revoke_trashed() returns trigger language plpgsql security definer set search_path = public, pg_temp as $$
begin
    delete from trashed_rows where user_id = new.id and source = 'offers';
    if new.disabled_at is not null then
        delete from trashed_rows where user_id = new.id and source in ('signing_keys', 'share_links');
        update trashed_rows set data = data - 'key_salt'
        where source = 'channels' and entry_id in (select id from trash where owner_id = new.id);
        update trashed_rows set data = data - 'salt' where source = 'offers' and entry_id in (
            select entry_id from trashed_rows where user_id = new.id and source = 'group_members' and data ->> 'role' = 'manager');
    end if;
    return null;
end $$;

create trigger revoke_trashed after update of disabled_at, role on users for each row
    when (old.disabled_at is null and new.disabled_at is not null or old.role = 'admin' and new.role <> 'admin')
    execute function revoke_trashed();
