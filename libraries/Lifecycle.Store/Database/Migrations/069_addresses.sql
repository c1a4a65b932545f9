-- What all spellings of an email address share, as EmailAddress.MailboxOf computes it: no invisible characters, ASCII for full-width
-- and typographic signs, NFC, lower case, and the domain in Punycode (RFC 3492, section 6.3).
create function mailbox_of(address text) returns text language plpgsql immutable strict parallel safe as $$
declare
    label text; labels text[]; encoded text; points integer[];
    point integer; target integer; last integer; delta integer; bias integer; done integer; basic integer;
    rest integer; k integer; t integer;
    digits constant text := 'abcdefghijklmnopqrstuvwxyz0123456789';
begin
    if octet_length(address) = length(address) then
        return lower(rtrim(btrim(address), '.'));
    end if;

    address := regexp_replace(address,
        '[\u00AD\u034F\u061C\u115F\u1160\u17B4\u17B5\u180B-\u180F\u200B-\u200F\u202A-\u202E\u2060-\u206F\u3164\uFE00-\uFE0F\uFEFF\uFFA0]',
        '', 'g');
    address := translate(address,
        U&'\3002\FF61\2010\2011\2018\2019' || (select string_agg(chr(65248 + code), '') from generate_series(33, 126) code),
        '..--''''' || (select string_agg(chr(code), '') from generate_series(33, 126) code));
    address := lower(rtrim(btrim(normalize(address), U&' \00A0\2007\202F\3000'), '.'));

    foreach label in array string_to_array(substring(address from '[^@]*$'), '.') loop
        encoded := regexp_replace(label, '[^\u0001-\u007F]', '', 'g');
        if encoded = label or length(label) > 63 then
            encoded := label;
        else
            points := array(select ascii(letter) from regexp_split_to_table(label, '') letter);
            basic := length(encoded); done := basic; last := 128; delta := 0; bias := 72;
            encoded := 'xn--' || encoded || case when basic > 0 then '-' else '' end;
            for target in select distinct code from unnest(points) code where code > 127 order by 1 loop
                delta := delta + (target - last) * (done + 1);
                foreach point in array points loop
                    delta := delta + (point < target)::integer;
                    continue when point <> target;
                    rest := delta; k := 36;
                    loop
                        t := least(26, greatest(1, k - bias));
                        exit when rest < t;
                        encoded := encoded || substr(digits, 1 + t + (rest - t) % (36 - t), 1);
                        rest := (rest - t) / (36 - t); k := k + 36;
                    end loop;
                    encoded := encoded || substr(digits, 1 + rest, 1);
                    delta := delta / case when done = basic then 700 else 2 end;
                    done := done + 1; delta := delta + delta / done; k := 0;
                    while delta > 455 loop
                        delta := delta / 35; k := k + 36;
                    end loop;
                    bias := k + 36 * delta / (delta + 38); delta := 0;
                end loop;
                delta := delta + 1; last := target + 1;
            end loop;
        end if;
        labels := labels || encoded;
    end loop;
    return regexp_replace(address, '[^@]*$', '') || coalesce(array_to_string(labels, '.'), '');
end $$;

-- Not unique: accounts from before this rule can have one address in two spellings. One of them then has an unusual spelling.
create index users_mailbox on users (mailbox_of(email));
create index users_unusual_email on users (id) where lower(email) <> mailbox_of(email);
create index offers_mailbox on offers (mailbox_of(email));
create index account_links_mailbox on account_links (mailbox_of(email)) where kind = 'invitation';

-- Treats another spelling of an account's address as users_email treats the address: an insert does nothing, and an update fails.
create function keep_mailboxes_unique() returns trigger language plpgsql set search_path = public, pg_temp as $$
declare
    mailbox constant text := mailbox_of(new.email);
begin
    if mailbox ~ 'xn--|[^ -~]' then -- new accounts get any other address in one spelling, which users_email guards
        perform pg_advisory_xact_lock(hashtextextended(mailbox, 0));
    end if;
    if lower(new.email) = lower(old.email) or not exists (
        select from users where mailbox_of(email) = mailbox and id <> new.id and lower(email) <> lower(new.email)) then
        return new;
    elsif tg_op = 'UPDATE' then
        raise unique_violation using message = 'Another account has this address.';
    end if;
    return null;
end $$;

create trigger keep_mailboxes_unique before insert or update of email on users for each row execute function keep_mailboxes_unique();
