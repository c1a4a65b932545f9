select 'grants', to_jsonb(r) from (
    select video_id, playlist_id, channel_id, role, email, created_at from grants where user_id = $1) r
