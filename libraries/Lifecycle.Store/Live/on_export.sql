select 'channels', to_jsonb(r) from (
    select id, title, visibility, created_at from channels where owner_id = $1) r
union all select 'streams', to_jsonb(r) from (
    select id, title, status, channel_id, accepted_at, ended_at from streams where owner_id = $1) r
