-- Describes the schema, table by table. pg_dump's text differs between versions of Postgres, and spreads a table over many places.
select text from (
    select 1 as part, c.relname::text as name, format(E'create %stable %I (\n    %s\n);\n%s', case c.relpersistence when 'u' then 'unlogged ' end, c.relname,
        array_to_string(
            array(select concat_ws(' ', quote_ident(attname), format_type(atttypid, atttypmod),
                    case when attidentity <> '' then 'generated always as identity' end, case when attnotnull then 'not null' end,
                    'default ' || pg_get_expr(adbin, adrelid), '/* ' || col_description(attrelid, attnum) || ' */')
                from pg_attribute left join pg_attrdef on (adrelid, adnum) = (attrelid, attnum)
                where attrelid = c.oid and attnum > 0 and not attisdropped order by attnum)
            || array(select pg_get_constraintdef(oid, true) from pg_constraint where conrelid = c.oid and contype in ('p', 'u', 'f', 'c')
                order by strpos('pufc', contype::text), conname),
            E',\n    '),
        (select string_agg(line || E';\n', '' order by line collate "C") from (
            select pg_get_indexdef(indexrelid, 0, true) from pg_index
            where indrelid = c.oid and not exists (select from pg_constraint where conindid = indexrelid and contype <> 'f')
            union all select pg_get_triggerdef(oid, true) from pg_trigger where tgrelid = c.oid and not tgisinternal) as lines (line))) as text
    from pg_class c where relnamespace = 'public'::regnamespace and relkind = 'r'
    union all select 2, relname, format(E'create sequence %I;\n', relname) from pg_class c
    where relnamespace = 'public'::regnamespace and relkind = 'S' and not exists (select from pg_depend where objid = c.oid and deptype in ('a', 'i'))
    -- From version 16, Postgres leaves the table out of a view's columns if there is only one.
    union all select 3, relname, format(E'create view %I as\n%s\n', relname, regexp_replace(pg_get_viewdef(oid, true), '(?<!= )\m(v|applied_migrations)\.', '', 'g'))
    from pg_class where relnamespace = 'public'::regnamespace and relkind = 'v'
    union all select 4, proname, rtrim(pg_get_functiondef(oid), E'\n') || E';\n' from pg_proc where pronamespace = 'public'::regnamespace
) parts order by part, name collate "C"
