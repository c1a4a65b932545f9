select 'groups', to_jsonb(r) from (
    select g.name, m.role, m.listed_name, m.offered_to, m.by_sso, m.created_at
    from group_members m join groups g on g.id = m.group_id where m.user_id = $1) r
