delete from retention_warnings where video_id = any($1)
