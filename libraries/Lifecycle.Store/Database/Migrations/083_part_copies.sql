-- The client of a stream cannot send its bytes again, so each part is also stored as an object until the video exists (ADR 94).
alter table upload_sessions add column has_copies boolean not null default false;
