update grants set email = null where mailbox_of(email) = any($2)
