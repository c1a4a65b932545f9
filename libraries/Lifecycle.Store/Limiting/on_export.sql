select 'storage_quota', to_jsonb(r) from (
    select bytes from storage_quotas where owner_id = $1) r
