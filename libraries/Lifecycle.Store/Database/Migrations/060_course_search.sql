lock table channels, playlists in access exclusive mode; -- in the order of every transaction

-- The words of indexed_title. Upload.Api renews both once the title differs, because SQL cannot split words as a search does.
alter table channels add indexed_title text, add words tsvector;
alter table playlists add indexed_title text, add words tsvector;

create index channels_unindexed on channels (id) where indexed_title is distinct from title;
create index playlists_unindexed on playlists (id) where indexed_title is distinct from title;
create index playlists_words on playlists using gin (words) with (fastupdate = off);
create index playlists_visibility on playlists (visibility, id);
