delete from group_members where user_id = $1
