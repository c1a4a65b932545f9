-- When the first version was published. Null while that version is the served one.
alter table videos add column ready_at timestamptz;
