lock table streams, upload_tokens, videos in access exclusive mode; -- in the order of every transaction

-- An internal video is stored as a private one with a flag, so that everything that guards private videos guards it, in services of the
-- previous release too. Every statement that sets the visibility also decides the flag.
alter table videos add column is_internal boolean not null default false;
create function store_visibility() returns trigger language plpgsql as $$
begin
    new.is_internal := new.visibility = 'internal';
    if new.is_internal then
        new.visibility := 'private';
    end if;
    return new;
end $$;
create trigger store_visibility before insert or update of visibility on videos for each row execute function store_visibility();

alter table upload_tokens drop constraint upload_tokens_visibility_check,
    add constraint upload_tokens_visibility_check check (visibility in ('public', 'unlisted', 'internal', 'private')) not valid;

-- A video that was taken down is a deleted one. The constraint also stops a restoration by the previous release.
alter table videos add column takedown_reason text, add column taken_down_at timestamptz,
    add constraint videos_takedown check (taken_down_at is null or state = 'DELETED') not valid;
create index videos_taken_down on videos (owner_id, id) where taken_down_at is not null;
alter table streams add column takedown_reason text, add column taken_down_at timestamptz;

-- A worker of the previous release would publish the recording of a stream that was taken down.
create function check_recording() returns trigger language plpgsql security definer set search_path = public, pg_temp as $$
begin
    if exists (select from streams s join videos v on v.id = s.video_id
               where s.video_id = new.id and s.taken_down_at is not null and v.taken_down_at is null) then
        raise check_violation using message = 'The stream of this recording was taken down.';
    end if;
    return null;
end $$;
create constraint trigger check_recording after insert on videos initially deferred for each row
    when (new.state = 'UPLOADING' and new.upload_token is null) execute function check_recording();

-- Open reports. The audit log records how each was closed.
create table reports (
    id         uuid primary key,
    video_id   uuid not null references videos (id) on delete cascade,
    reporter   text not null,           -- an account's id, or a keyed hash of the address
    account_id uuid,
    reason     text not null,
    created_at timestamptz not null default now(),
    unique (video_id, reporter)
);
create index reports_reporter on reports (reporter);

create index audit_log_kind on audit_log (split_part(action, '.', 1), id);
