-- Tokens from before the table logins name no login. They count as the one with their account's id, which can be ended like any other.
-- Only if that table is created in this transaction: otherwise these tokens have already ended, and a password may have changed since.
insert into logins (id, user_id, client, expires_at)
select id, id, 'Logins from before the upgrade', now() + interval '1 day'
from users
where exists (select from schema_migrations where name = '012_logins.sql' and applied_at = now());
