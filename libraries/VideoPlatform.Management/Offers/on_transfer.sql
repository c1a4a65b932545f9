-- The new salt ends the links that the former owner has seen. Mailed ones still work.
update offers set created_by = $2, salt = default where created_by = $3 and (video_id = any($1)
    or playlist_id in (select id from playlists where owner_id = $2) or channel_id in (select id from channels where owner_id = $2))
