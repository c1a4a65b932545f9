lock table videos in access exclusive mode; -- first, as in every transaction

-- What is left out of a range: the start and the end of each cut, in order, in seconds of the untrimmed video (ADR 88).
alter table jobs add range_cuts double precision[] not null default '{}';
alter table video_versions add range_cuts double precision[] not null default '{}';
alter table audio_descriptions add range_cuts double precision[] not null default '{}';

-- The cuts that the video had when its description's timestamps were written.
alter table videos add description_cuts double precision[] not null default '{}';
alter table video_sources add description_cuts double precision[] not null default '{}';

create function shown_seconds(range_start float8, range_end float8, cuts float8[]) returns nummultirange
language sql immutable parallel safe as $$
    select nummultirange(numrange(range_start::numeric, range_end::numeric)) - coalesce(
        (select range_agg(numrange(cuts[i]::numeric, cuts[i + 1]::numeric)) from generate_series(1, cardinality(cuts), 2) i), '{}')
$$;

create or replace function anchor_description() returns trigger language plpgsql as $$
begin
    if array(select regexp_matches(new.description, '\d+(?::\d\d)+', 'g'))
        <> array(select regexp_matches(old.description, '\d+(?::\d\d)+', 'g')) then
        new.description_start := coalesce((select range_start from video_versions where video_id = new.id and version = new.version), 0);
        new.description_cuts := coalesce((select range_cuts from video_versions where video_id = new.id and version = new.version), '{}');
        update video_sources set description_start = null where video_id = new.id;
    end if;
    return new;
end $$;

create or replace function finishes_served(video uuid, file text, played int4multirange) returns boolean
language sql stable parallel safe as $$
    select exists (
        select from videos v join video_versions p on p.video_id = v.id and p.version = v.version
        where v.id = video and v.version > 1 and coalesce(p.source_key, '') = file and finishes(played, case
            when p.range_cuts = '{}' then int4multirange(int4range(
                (1000 * p.range_start)::int, (1000 * (p.range_start + coalesce((p.media ->> 'durationSeconds')::float8, 0)))::int))
            else (
                select range_agg(int4range((1000 * lower(part))::int, (1000 * upper(part))::int)) from unnest(shown_seconds(
                    p.range_start, coalesce(p.range_end, (p.media ->> 'untrimmedSeconds')::float8, p.range_start), p.range_cuts)) part)
            end))
$$;

-- A worker of 1.0.0 would encode what was cut. It does not list this feature, and so leaves the task alone.
create function need_cuts() returns trigger language plpgsql as $$
begin
    if exists (select from jobs where id = new.job_id and range_cuts <> '{}') then
        new.needs := new.needs || 'feature:cuts'::text;
    end if;
    return new;
end $$;
create trigger need_cuts before insert on tasks for each row execute function need_cuts();
