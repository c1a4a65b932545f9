-- What the owner has had corrected in a file's audio. Null if the file never had a correction, and {} after it was undone.
alter table jobs add audio_correction jsonb;
alter table video_versions add audio_correction jsonb;

-- A job that names no correction gets that of its file's latest version. This is a trigger, so that it also holds for the jobs that
-- services of 1.0.0 create during the upgrade.
create function inherit_audio_correction() returns trigger language plpgsql as $$
declare
    latest jsonb := (
        select audio_correction from video_versions where video_id = new.video_id and source_key is not distinct from new.source_key
        order by version desc limit 1);
begin
    if new.audio_correction is null or (new.audio_correction = '{}' and latest is null) then
        new.audio_correction := latest;
    end if;
    return new;
end $$;
create trigger inherit_audio_correction before insert on jobs for each row
    when (new.edit is not null or new.kind in ('ingest', 'transcode')) execute function inherit_audio_correction();

-- A worker of 1.0.0 would ignore the correction. It does not list this feature, and so leaves the task alone.
create function need_audio_correction() returns trigger language plpgsql as $$
begin
    if exists (select from jobs where id = new.job_id and audio_correction is not null) then
        new.needs := new.needs || 'feature:audio-correction'::text;
    end if;
    return new;
end $$;
create trigger need_audio_correction before insert on tasks for each row execute function need_audio_correction();
