-- Its person has left, and it only holds their content for the admins.
alter table users add column left_at timestamptz;

-- The only change that the audit log allows: it removes what identifies a deleted account, and keeps the entries.
-- Returns the email and network addresses that it has removed. An email address that an account has now is not this person's.
create function erase_from_audit_log(account uuid) returns text[] language plpgsql security definer set search_path = public, pg_temp as $$
declare
    mailboxes text[]; networks text[];
begin
    if exists (select from users where id = account and closed_at is null and left_at is null) then
        raise 'Only a deleted account can be erased.';
    end if;

    mailboxes := array(
        select mailbox_of(actor_email) from audit_log where actor_id = account and actor_email is not null
        union select mailbox_of(details ->> 'email') from audit_log
        where details ? 'email' and (resource_id = account::text or actor_id = account
            and (action = 'offer.accept' or action = 'link.request' and details ->> 'kind' = 'email')));
    mailboxes := array(select m from unnest(mailboxes) m where not exists (select from users where mailbox_of(email) = m));
    networks := array(select distinct host(address) from audit_log where actor_id = account and address is not null);

    update audit_log set actor_email = null, address = null,
        details = case when action ~ '^(api_key|signing_key|playlist|channel)\.' then details - 'name'
            when action in ('offer.accept', 'link.request') then details - 'email'
            when action = 'video.report' then details - 'reason' else details end
    where actor_id = account;
    update audit_log set details = details - '{email,display_name,subject}'::text[],
        address = case when actor_id is not null then address end
    where resource_id = account::text or details ? 'email' and mailbox_of(details ->> 'email') = any(mailboxes);
    return mailboxes || networks;
end $$;
