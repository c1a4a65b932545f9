lock table videos in access exclusive mode; -- first, as in every transaction

-- The part of its source that a version shows, in seconds of the untrimmed video.
alter table video_versions
    add column range_start double precision not null default 0,
    add column range_end   double precision;                     -- null: the end of the source

-- Counts changes to what is served beside a version's segments. Replicas compare it to notice a change whose event was lost.
alter table videos add column revision integer not null default 0;
