-- What owners say about their videos, and who can see them. Constant defaults: no table is rewritten.
alter table videos
    add column title       text,                               -- null: derived from the file name
    add column description text not null default '',
    add column tags        text[] not null default '{}',
    add column language    text,                               -- BCP 47
    add column metadata    jsonb not null default '{}',
    add column visibility  text not null default 'unlisted';
alter table videos add constraint videos_visibility check (visibility in ('public', 'unlisted', 'private')) not valid;
