delete from account_links -- they can have been used or revoked since the backup
