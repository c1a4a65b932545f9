-- Links can have been used or revoked since the backup, and mails sent.
with sent as (delete from second_factor_mails)
delete from account_links
