select 'trash', to_jsonb(r) from (
    select id, kind, title, deleted_at, until from trash where owner_id = $1) r
union all select 'rows_in_the_trash', to_jsonb(r) from (
    select source as table, data - '{salt,mailed_hash}'::text[] as row
    from trashed_rows where user_id = $1 and source in ('grants', 'group_members', 'completions', 'lti_scores', 'lti_progress')) r
