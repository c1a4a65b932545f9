-- The newest time that the database's clock has shown: whoever sees an older one knows that it was set back.
create table clock (at timestamptz not null);
insert into clock values (now());
