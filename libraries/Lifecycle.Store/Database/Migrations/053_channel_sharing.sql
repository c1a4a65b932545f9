lock table channels, streams, share_links in access exclusive mode; -- in the order of every transaction

alter table channels
    add time_zone              text,                            -- for titles; null: they have only the date, in UTC
    add has_private_recordings boolean not null default false,
    add poster                 bytea,                           -- a JPEG
    add poster_at              timestamptz;

alter table streams add has_private_recording boolean not null default false;

alter table share_links
    add channel_id text references channels on delete cascade,
    drop constraint share_links_check,
    add constraint share_links_check check (num_nonnulls(playlist_id, video_id, channel_id) = 1);
create index on share_links (channel_id);

-- Without its link, a key would count as one of the account's own. Live.Api may not touch keys itself.
create function forget_channel_links() returns trigger language plpgsql security definer set search_path = public, pg_temp as $$
begin
    delete from signing_keys where id in (select id from share_links where channel_id = old.id);
    return old;
end $$;
create trigger forget_channel_links before delete on channels for each row execute function forget_channel_links();
