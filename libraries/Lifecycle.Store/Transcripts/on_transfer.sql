update spoken_words set owner_id = $2 where video_id = any($1)
