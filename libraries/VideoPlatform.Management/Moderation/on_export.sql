select 'reports', to_jsonb(r) from (
    select video_id, reason, created_at from reports where account_id = $1) r
