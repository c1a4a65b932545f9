-- Workers look every few seconds for copies in the chunk store whose video has been deleted, replaced or made private. This flag saves them
-- from comparing every copy with its video. It is never cleared, and can be set without need: the workers still check the video itself.
lock table videos in share row exclusive mode; -- first, as in every transaction
alter table edge_copies add column is_suspect boolean not null default false;
alter table chunk_uploads add column is_suspect boolean not null default false;

create function suspect_copies() returns trigger language plpgsql security definer set search_path = public, pg_temp as $$
begin
    update edge_copies set is_suspect = true where video_id = new.id and not is_suspect;
    update chunk_uploads set is_suspect = true
    where video_id = new.id and not is_suspect and (new.state = 'DELETED' or new.visibility = 'private');
    return null;
end $$;
create trigger suspect_copies after update of state, version, visibility on videos for each row
    when (new.state <> 'READY' or new.visibility = 'private' or new.version is distinct from old.version) execute function suspect_copies();

update edge_copies e set is_suspect = true from videos v, jobs j
where v.id = e.video_id and j.id = e.id and (v.state <> 'READY' or v.version <> j.version or v.visibility = 'private');
update chunk_uploads c set is_suspect = true from videos v
where v.id = c.video_id and (v.state = 'DELETED' or v.visibility = 'private' or c.withdrawn_at is not null);

create index edge_copies_suspect on edge_copies (video_id) where is_suspect;
create index chunk_uploads_suspect on chunk_uploads (video_id) where is_suspect;
