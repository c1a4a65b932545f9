-- How far a push is above the highest bit rate, measured by its media's time. The excess falls again while the push is below that rate.
alter table live_pushes
    add excess_bytes   bigint not null default 0,
    add too_fast_since timestamptz;
