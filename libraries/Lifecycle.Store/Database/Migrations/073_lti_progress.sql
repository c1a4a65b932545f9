lock table lti_platforms, lti_links, lti_uses, lti_sessions, lti_scores in access exclusive mode; -- in the order of a launch

-- A score belongs to its column of the gradebook, whatever the link there shows. Of a column's rows, the one with the lowest id counts.
alter table lti_scores
    alter column link_id drop not null,
    drop constraint lti_scores_link_id_fkey,
    add foreign key (link_id) references lti_links (id) on delete set null,
    add column sent_percents  integer[] not null default '{}', -- the last score that has arrived, and later ones that may have
    add column shown_grade    double precision,                -- what the gradebook has shown for the last score
    add column shown_at       text,                            -- the time that Moodle has given for that
    add column has_grade      boolean not null default false,  -- a score has arrived since the last reset, even if it was never read
    add column is_hidden      boolean not null default false,  -- the gradebook has shown nothing for the last score
    add column is_overridden  boolean not null default false,  -- the gradebook has a grade that we have not sent
    add column recent_percent integer not null default 0,      -- of lti_progress.recent
    add column reports        integer not null default 0,      -- counts the reasons to compare with the gradebook
    add column error_status   integer;

create index lti_scores_hidden on lti_scores (group_id) where is_hidden;

-- What a learner has played of a file, in its milliseconds. The first upload has an empty key, as in captions.
create table lti_progress (
    score_id   uuid not null references lti_scores (id) on delete cascade,
    video_id   uuid not null,
    source_key text not null,
    played     int4multirange not null,
    recent     int4multirange not null default '{}', -- since the gradebook was last compared: this part outlasts a reset
    primary key (score_id, video_id, source_key)
);

-- An attempt can send its score and then die, so the claim notes it. As a trigger, this also covers the claims of release 1.0.0.
create function note_sent_percent() returns trigger language plpgsql as $$
begin
    new.sent_percents := array_append(array_remove(new.sent_percents, new.percent), new.percent);
    return new;
end $$;

create trigger note_sent_percent before update of lease_token on lti_scores
    for each row when (new.lease_token is not null) execute function note_sent_percent();

-- Release 1.0.0 keeps a bit for each hundredth of a video, without its version. This takes them as parts of the served one.
create function add_hundredths(score uuid, video uuid, parts text) returns void language sql as $$
    insert into lti_progress as kept (score_id, video_id, source_key, played)
    select (select o.id from lti_scores s join lti_scores o using (identity_id, group_id, line_item) where s.id = score order by 1 limit 1),
        v.id, coalesce(p.source_key, ''),
        range_agg(int4range((1000 * p.range_start + 10 * seconds * (n - 1))::int, (1000 * p.range_start + 10 * seconds * n)::int))
    from videos v join video_versions p on p.video_id = v.id and p.version = v.version,
        coalesce(nullif((p.media ->> 'durationSeconds')::float8, 0), 1) seconds, generate_series(1, 100) n
    where v.id = video and substr(parts, n, 1) = '1' group by v.id, p.source_key
    on conflict (score_id, video_id, source_key) do update set played = kept.played + excluded.played
$$;

create function keep_hundredths() returns trigger language plpgsql as $$
begin
    perform add_hundredths(new.id, key::uuid, (value::varbit & ~coalesce(old.watched ->> key, repeat('0', 100))::varbit)::text)
    from jsonb_each_text(new.watched);
    return null;
end $$;

create trigger keep_hundredths after insert or update of watched on lti_scores for each row execute function keep_hundredths();

-- If a video was trimmed or replaced after the row was made, its bits could mean other times. Then only the percent stays.
do $$
begin
    perform add_hundredths(s.id, v.id, w.value)
    from lti_scores s cross join jsonb_each_text(s.watched) w
    cross join to_timestamp(('x' || left(replace(s.id::text, '-', ''), 12))::bit(48)::bigint / 1000.0) made -- a UUIDv7
    join videos v on v.id = w.key::uuid join video_versions p on p.video_id = v.id and p.version = v.version
    where not v.is_edited or p.created_at < made or (
        select bool_and(j.edit not in ('trim', 'replace')) from jobs j
        where j.video_id = v.id and j.edit is not null and j.state = 'completed' and j.finished_at > made);
end $$;

-- While a score waits, the gradebook can have any lower one.
update lti_scores s set percent = c.percent, changed_at = c.changed_at,
    sent_percents = case when c.is_settled then array[c.percent] else array(select generate_series(1, c.percent)) end
from (
    select identity_id, group_id, line_item, max(percent) as percent, max(changed_at) as changed_at,
        count(*) = 1 and bool_and(due is null and error is null) as is_settled
    from lti_scores group by 1, 2, 3) c
where (s.identity_id, s.group_id, s.line_item) = (c.identity_id, c.group_id, c.line_item) and c.percent > 0;

alter table lti_uses add column is_graded boolean not null default false; -- the course has had a column for it
update lti_uses u set is_graded = true from lti_links l where l.is_graded and (l.video_id = u.video_id or l.playlist_id = u.playlist_id);

alter table lti_sessions
    add column suggests_grade boolean not null default false,
    add column is_guest       boolean not null default false; -- an admin of the platform who is not in the course

alter table lti_platforms
    add column steps        text[] not null default '{}',   -- of connecting, those that have succeeded
    add column hides_grades boolean not null default false; -- the last score that has arrived could not be read

update lti_platforms p set steps = case
    when exists (
        select from lti_courses c join lti_scores s using (group_id) where c.platform_id = p.id and sent_at is not null and error is null)
        then array['keys', 'launch', 'link', 'grade']
    when exists (select from lti_courses c join lti_uses u using (group_id) where c.platform_id = p.id) then array['keys', 'launch', 'link']
    when exists (select from lti_courses c where c.platform_id = p.id) then array['launch']
    else '{}' end;
