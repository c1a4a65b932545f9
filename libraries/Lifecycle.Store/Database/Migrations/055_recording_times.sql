-- A worker's pieces have no times of their own. These show how much is missing between two workers.
alter table live_recordings add stored_at timestamptz not null default now();
