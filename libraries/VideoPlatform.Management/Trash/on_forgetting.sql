with withdrawn as (delete from trashed_rows where source = 'offers' and mailbox_of(data ->> 'email') = any($2))
update trashed_rows set data = data - '{email,offered_to}'::text[]
where source <> 'offers' and mailbox_of(coalesce(data ->> 'email', data ->> 'offered_to')) = any($2)
