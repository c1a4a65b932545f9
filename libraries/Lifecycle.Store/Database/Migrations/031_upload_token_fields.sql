-- Null: the holder of the token can set them.
alter table upload_tokens add column description text, add column tags text[];
