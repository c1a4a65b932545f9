delete from grants where user_id = $1
