delete from trashed_rows where user_id = $1
