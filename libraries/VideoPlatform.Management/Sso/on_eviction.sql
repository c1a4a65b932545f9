delete from identities where user_id = $1
