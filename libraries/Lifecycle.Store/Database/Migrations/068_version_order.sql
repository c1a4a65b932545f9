-- A paused or failed edit can wait behind a repair, with a later version. Release 1.0.0 would continue it without cancelling the repair,
-- which must then not be published: it would undo the edit.
create function refuse_earlier_version() returns trigger language plpgsql as $$
begin
    raise check_violation using message = format('Version %s cannot follow version %s.', new.version, old.version);
end $$;

create trigger refuse_earlier_version before update of version on videos
    for each row when (new.version < old.version) execute function refuse_earlier_version();
