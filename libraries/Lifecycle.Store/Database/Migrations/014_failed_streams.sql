-- Monitoring counts the last hour's.
create index streams_failed on streams (ended_at) where status = 'FAILED';
