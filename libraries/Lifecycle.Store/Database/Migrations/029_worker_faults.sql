-- Why workers accept no work, for /health. Such a worker reports here instead of in workers, whose rows count as capacity.
create table worker_faults (
    reason    text primary key,
    last_seen timestamptz not null default now()
);
