-- Videos of accounts are in no list either: their titles are their owners'.
alter table videos rename column is_edge to is_unlisted;
