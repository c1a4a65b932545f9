select 'account', to_jsonb(r) from (
    select id, email, display_name, role, tier, daily_quota, language, keeps_progress, created_at, disabled_at from users where id = $1) r
union all select 'logins', to_jsonb(r) from (
    select client, created_at, expires_at from logins where user_id = $1) r
union all select 'api_keys', to_jsonb(r) from (
    select name, created_at, last_used_at from api_keys where user_id = $1) r
union all select 'mailed_links', to_jsonb(r) from (
    select kind, email, created_at, expires_at from account_links where user_id = $1) r
union all select 'second_factor', to_jsonb(r) from (
    select created_at, cardinality(recovery_hashes) as recovery_codes_left from second_factors where user_id = $1) r
union all select 'second_factor_mails', to_jsonb(r) from (
    select email, change, created_at from second_factor_mails where user_id = $1) r
