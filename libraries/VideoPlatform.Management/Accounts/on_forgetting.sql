delete from account_links where mailbox_of(email) = any($2)
