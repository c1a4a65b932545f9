delete from viewer_progress where user_id = $1
