-- The name from a class list. Only the person, the group's managers and admins see it.
alter table offers add column listed_name text;
alter table group_members add column listed_name text;

-- Whether an account that the offer's link creates can only watch, even if registration would let it publish.
alter table offers add column joins_as_viewer boolean not null default false;
