update trashed_rows set data = data || jsonb_build_object('added_by', $2)
where source = 'playlist_entries' and (data ->> 'added_by')::uuid = $3 and (data ->> 'video_id')::uuid = any($1)
