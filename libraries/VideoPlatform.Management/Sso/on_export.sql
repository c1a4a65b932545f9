select 'identities', to_jsonb(r) from (
    select issuer, subject from identities where user_id = $1) r
