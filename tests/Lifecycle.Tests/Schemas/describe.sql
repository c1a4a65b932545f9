-- Describes the schema, table by table. pg_dump's text differs between versions of Postgres, and spreads a table over many places.
-- Each part comes after those that it needs. Tables refer to each other in circles, so foreign keys come last.
select text from (
    select 3 as part, 0 as place, c.relname::text as name, format(E'create %stable %I (\n    %s\n);\n%s', case c.relpersistence when 'u' then 'unlogged ' end, c.relname,
        array_to_string(
            array(select concat_ws(' ', quote_ident(attname), format_type(atttypid, atttypmod),
                    case when attidentity <> '' then 'generated always as identity' end, case when attnotnull then 'not null' end,
                    case attgenerated when 's' then format('generated always as (%s) stored', pg_get_expr(adbin, adrelid))
                        else 'default ' || pg_get_expr(adbin, adrelid) end,
                    '/* ' || col_description(attrelid, attnum) || ' */')
                from pg_attribute left join pg_attrdef on (adrelid, adnum) = (attrelid, attnum)
                where attrelid = c.oid and attnum > 0 and not attisdropped order by attnum)
            || array(select pg_get_constraintdef(oid, true) from pg_constraint where conrelid = c.oid and contype in ('p', 'u', 'c')
                order by strpos('puc', contype::text), conname),
            E',\n    '),
        (select string_agg(line || E';\n', '' order by line collate "C") from (
            select pg_get_indexdef(indexrelid, 0, true) from pg_index
            where indrelid = c.oid and not exists (select from pg_constraint where conindid = indexrelid and contype <> 'f')
            union all select pg_get_triggerdef(oid, true) from pg_trigger where tgrelid = c.oid and not tgisinternal) as lines (line))) as text
    from pg_class c where relnamespace = 'public'::regnamespace and relkind = 'r'
    union all select 1, 0, relname, format(E'create sequence %I;\n', relname) from pg_class c
    where relnamespace = 'public'::regnamespace and relkind = 'S' and not exists (select from pg_depend where objid = c.oid and deptype in ('a', 'i'))
    union all select 1, 0, typname, format(E'create domain %I as %s %s;\n', typname, format_type(typbasetype, typtypmod),
        (select string_agg(replace(pg_get_constraintdef(oid, true), ' NOT VALID', ''), ' ' order by conname) from pg_constraint where contypid = t.oid))
    from pg_type t where typnamespace = 'public'::regnamespace and typtype = 'd'
    union all select 4, oid::bigint, relname, format(E'create view %I as\n%s\n', relname, pg_get_viewdef(oid, true))
    from pg_class where relnamespace = 'public'::regnamespace and relkind = 'v'
    union all select 2, 0, proname, rtrim(pg_get_functiondef(oid), E'\n') || E';\n' from pg_proc where pronamespace = 'public'::regnamespace
    union all select 5, 0, '', string_agg(line, '' order by line collate "C") from (
        select format(E'alter table %s add %s;\n', conrelid::regclass, pg_get_constraintdef(oid, true)) from pg_constraint where contype = 'f'
    ) as keys (line)
) parts order by part, place, name collate "C"
