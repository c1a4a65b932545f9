select 'playlists', to_jsonb(r) from (
    select id, title, description, visibility, video_ids, created_at from playlists where owner_id = $1) r
