select 'signing_keys_and_share_links', to_jsonb(r) from (
    select id, name, created_at from signing_keys where owner_id = $1 and not is_platform) r
