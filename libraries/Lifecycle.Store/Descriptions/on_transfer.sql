with ordered as (update video_order set owner_id = $2 where video_id = any($1))
update video_words set owner_id = $2 where video_id = any($1)
