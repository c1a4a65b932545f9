-- A sweep outlives the row of an aborted upload, because a request can still write after the removal has listed the objects.
alter table sweeps drop constraint sweeps_video_id_fkey;
