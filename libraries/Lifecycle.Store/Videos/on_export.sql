select 'videos', to_jsonb(r) from (
    select id, title, description, tags, language, metadata, file_name, source_bytes, lower(state) as state, privacy as visibility,
        takedown_reason, created_at
    from videos where owner_id = $1 and replaces is null order by id) r
