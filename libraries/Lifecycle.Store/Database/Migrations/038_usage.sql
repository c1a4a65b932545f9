lock table videos, jobs, sweeps in share row exclusive mode;

-- The bytes under each video's prefix, as last listed. Triggers ask for a new listing, so the previous release's changes count too.
create table video_usage (
    video_id   uuid primary key references videos (id) on delete cascade,
    owner_id   uuid not null,           -- all zeros: no account
    is_deleted boolean not null,
    source     bigint not null,
    renditions bigint not null default 0,
    outputs    bigint not null default 0,
    due        timestamptz              -- of the next listing; null: nothing is left of a deleted video
);
insert into video_usage (video_id, owner_id, is_deleted, source, due)
select id, coalesce(owner_id, '00000000-0000-0000-0000-000000000000'), state = 'DELETED',
    coalesce(case when state <> 'DELETED' then source_bytes end, 0), now()
from videos;
create index video_usage_due on video_usage (due) where due is not null;

-- An account's usage is the sum of its rows. As in totals, changes are appended, so that no writer waits for another, and folded later.
create table account_usage (
    owner_id   uuid not null,
    source     bigint not null,
    renditions bigint not null,
    outputs    bigint not null,
    deleted    bigint not null,         -- the part of the three that belongs to deleted videos
    is_folded  boolean not null default false
);
insert into account_usage select owner_id, sum(source), 0, 0, 0, true from video_usage group by owner_id;
create index account_usage_owner on account_usage (owner_id, is_folded);
create index account_usage_unfolded on account_usage (owner_id) where not is_folded;

create function total_usage() returns trigger language plpgsql security definer set search_path = public, pg_temp as $$
begin
    insert into account_usage (owner_id, source, renditions, outputs, deleted)
    select * from (
        select owner_id, sum(source) s, sum(renditions) r, sum(outputs) o, sum((source + renditions + outputs) * is_deleted::int) d
        from (values (old.owner_id, old.is_deleted, -old.source, -old.renditions, -old.outputs),
                     (new.owner_id, new.is_deleted, new.source, new.renditions, new.outputs))
            as side (owner_id, is_deleted, source, renditions, outputs)
        where owner_id is not null group by owner_id) change
    where (s, r, o, d) <> (0, 0, 0, 0);
    return null;
end $$;
create trigger total_usage after insert or delete or update of owner_id, is_deleted, source, renditions, outputs on video_usage
    for each row execute function total_usage();

-- A source counts from the transaction that accepts it, because the quota cannot wait for a listing.
create function follow_video_usage() returns trigger language plpgsql security definer set search_path = public, pg_temp as $$
begin
    insert into video_usage as u (video_id, owner_id, is_deleted, source, due)
    values (new.id, coalesce(new.owner_id, '00000000-0000-0000-0000-000000000000'), new.state = 'DELETED', coalesce(new.source_bytes, 0),
        now() + interval '1 minute')
    on conflict (video_id) do update set owner_id = excluded.owner_id, is_deleted = excluded.is_deleted,
        due = least(u.due - interval '1 microsecond', excluded.due), -- always another value, which voids a running listing
        source = case when new.source_bytes is distinct from old.source_bytes then excluded.source else u.source end;
    return null;
end $$;
create trigger follow_usage after insert or update of state, owner_id, source_bytes on videos
    for each row execute function follow_video_usage();

create function measure_usage() returns trigger language plpgsql security definer set search_path = public, pg_temp as $$
begin
    update video_usage set due = now() where video_id = old.video_id and exists (select from videos where id = old.video_id);
    return null;
end $$;
create trigger measure_usage after delete on sweeps for each row execute function measure_usage();
create trigger measure_usage after update of state on jobs for each row
    when (new.state is distinct from old.state) execute function measure_usage();

create table storage_quotas (
    owner_id uuid primary key,          -- all zeros: the default
    bytes    bigint not null check (bytes >= 0)   -- 0: no quota
);
