select 'offers', to_jsonb(r) from (
    select o.email, o.listed_name, o.role, o.created_at, o.expires_at
    from offers o join users u on mailbox_of(o.email) = mailbox_of(u.email) and lower(o.email) = u.verified_email where u.id = $1) r
