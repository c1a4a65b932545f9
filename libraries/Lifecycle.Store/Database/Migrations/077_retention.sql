alter table site
    add column archive_months       integer check (archive_months > 1),
    add column trash_months         integer check (trash_months > 1),
    add column removes_lms_accounts boolean not null default false,
    add column counts_use_since     date not null default current_date;

alter table videos
    add column is_archived    boolean not null default false, -- as the served catalogue says
    add column is_kept        boolean not null default false, -- by its owner, from the rules
    add column hold_reason    text,
    add column hold_review_on date,
    add column hold_owner_id  uuid; -- the deleted account whose video a hold has kept

create index videos_held on videos (id) where hold_reason is not null;

-- The last day on which a video was played or downloaded.
create table video_uses (
    video_id uuid primary key references videos (id) on delete cascade,
    used_on  date not null default current_date,
    wakes    boolean not null default false -- a viewer waits for the end of its archiving
);

create index video_uses_wakes on video_uses (video_id) where wakes;

-- What a rule will do with a video, and on which day. Nothing happens without such a warning, or before its day.
create table retention_warnings (
    video_id      uuid not null references videos (id) on delete cascade,
    action        text not null check (action in ('archive', 'trash')),
    owner_id      uuid, -- who was warned
    due_on        date not null,
    tells_admins  boolean not null,
    created_at    timestamptz not null default now(),
    mail_due      timestamptz default now() + interval '1 minute',
    mail_attempts integer not null default 0,
    primary key (video_id, action)
);

create index retention_warnings_owner on retention_warnings (owner_id);
create index retention_warnings_mail on retention_warnings (mail_due) where mail_due is not null;

-- For existing people the count begins now.
alter table lti_identities add column launched_on date not null default current_date;
