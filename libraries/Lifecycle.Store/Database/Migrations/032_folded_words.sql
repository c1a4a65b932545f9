-- video_words now has words without accents and those of the file name, and video_order.title is a key in natural order.
-- Upload.Api indexes all videos again in the background. Until then a video is found and sorted as before.
delete from unindexed_videos;
insert into unindexed_videos values ('ffffffff-ffff-ffff-ffff-ffffffffffff');

-- Videos that a service of the previous release has indexed since, during a rolling upgrade or after a downgrade.
create table outdated_videos (video_id uuid primary key references videos (id) on delete cascade);

create function note_outdated_video() returns trigger language plpgsql security definer set search_path = public, pg_temp as $$
begin
    insert into outdated_videos values (new.video_id) on conflict do nothing;
    return new;
end $$;

-- Runs before the insert, so also for an upsert that leaves the row as it is.
create trigger outdated before insert on video_words for each row when (not new.words @@ '=2'::tsquery) execute function note_outdated_video();
