delete from reports where video_id = any($1)
