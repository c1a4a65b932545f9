update group_members set offered_to = null where mailbox_of(offered_to) = any($2)
