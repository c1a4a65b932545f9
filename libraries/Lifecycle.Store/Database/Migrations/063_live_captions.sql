-- Whether an embedded track is what a broadcast's encoder sent. It is noted here because old streams are deleted.
alter table captions add is_live boolean not null default false;

update captions set is_live = true where origin = 'embedded' and source_key = '' and video_id in (select video_id from streams);
