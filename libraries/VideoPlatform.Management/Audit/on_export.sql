select 'audit_log', to_jsonb(r) from (
    select at, action, actor_id is not distinct from $1 as is_own, case when actor_id = $1 then actor_email end as email,
        case when actor_id = $1 and action <> 'video.replace' and details ->> 'by' is distinct from 'upload_token' -- anyone can hold that
            then host(address) end as address
    from audit_log where actor_id = $1 or resource_id = $1::text order by id) r
