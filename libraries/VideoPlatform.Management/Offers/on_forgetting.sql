delete from offers where mailbox_of(email) = any($2)
