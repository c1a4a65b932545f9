-- Whether a channel keeps a broadcast's recording private, and its owner has not changed that. The privacy is null before the video exists.
create function is_unpublished(has_private_recording boolean, status text, privacy text) returns boolean language sql immutable parallel safe
as $$ select has_private_recording and coalesce(privacy = 'private', status in ('COMPLETE', 'FAILED')) $$;

create or replace view playlist_videos as
select e.playlist_id, e.video_id, l.owner_id as playlist_owner_id, e.added_by
from playlist_entries e
join playlists l on l.id = e.playlist_id
join videos v on v.id = e.video_id and v.owner_id in (l.owner_id, e.added_by)
where not exists (select from streams s where s.video_id = v.id and is_unpublished(s.has_private_recording, s.status, v.privacy));

create or replace view channel_videos as
select s.channel_id, s.video_id
from streams s
join channels c on c.id = s.channel_id
join videos v on v.id = s.video_id and v.owner_id = c.owner_id
where not s.is_rehearsal and not is_unpublished(s.has_private_recording, s.status, v.privacy);
