-- A backup has no replaced versions. Object cleanup then removes the captions of their files.
with removed as (delete from video_versions where played_until is not null returning video_id)
insert into sweeps (video_id, due) select distinct video_id, now() from removed on conflict do nothing
