select 'progress', to_jsonb(r) from (
    select video_id, played as played_ms, stopped_at as stopped_at_ms, is_finished, updated_at from viewer_progress where user_id = $1) r
union all select 'completions', to_jsonb(r) from (
    select playlist_id, video_id, played as played_ms, is_finished from completions where user_id = $1) r
