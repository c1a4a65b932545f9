delete from retention_warnings -- each owner gets 30 days again
