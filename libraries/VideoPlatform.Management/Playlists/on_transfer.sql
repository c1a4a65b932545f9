update playlist_entries set added_by = $2 where video_id = any($1) and added_by = $3
