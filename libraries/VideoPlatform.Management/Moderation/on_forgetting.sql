update reports set reporter = id, account_id = null, reason = 'Erased with its sender.' where account_id = $1
