-- Recognizes the body of a repeated upload (ADR 8). Null if the source was not sent in a form.
alter table videos add column source_xxh128 bytea;
