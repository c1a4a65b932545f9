delete from webhooks where owner_id = $1
