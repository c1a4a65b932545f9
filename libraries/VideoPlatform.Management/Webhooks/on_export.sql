select 'webhooks', to_jsonb(r) from (
    select id, substring(url from '://(?:[^/?#]*@)?([^/?#]*)') as host, events, is_active, created_at from webhooks where owner_id = $1) r
