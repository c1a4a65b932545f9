select 'imports', to_jsonb(r) from (
    select host, file_name, state, created_at from imports where owner_id = $1) r
