alter table site
    add column registration    text check (registration in ('open', 'invite', 'closed')), -- the configuration wins
    add column has_tested_mail boolean not null default false,
    add column shows_checklist boolean not null default false;

update site set shows_checklist = not exists (select from users) and not exists (select from videos);
