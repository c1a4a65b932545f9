-- One row, which the backup program writes and alerts read.
create table backup_status (
    id           boolean primary key default true check (id),
    has_failed   boolean not null default false,      -- the last backup that ended
    succeeded_at timestamptz,
    created_at   timestamptz not null default now()
);
insert into backup_status default values;
