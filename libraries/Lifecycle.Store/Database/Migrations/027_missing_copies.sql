-- Videos whose owner wants an edge copy, and that may have none. This table saves the workers from looking for the copy of every such video
-- every few seconds. A row can be there without need: a worker checks the video itself, and then deletes the row.
lock table videos, edge_copies in share row exclusive mode; -- in the order of every transaction
create table missing_copies (video_id uuid primary key references videos (id) on delete cascade);

create view videos_without_copy as
select v.id from videos v where v.edge and v.state = 'READY' and v.visibility <> 'private'
    and not exists (select from edge_copies e where e.video_id = v.id and e.is_wanted);

create function note_missing_copy() returns trigger language plpgsql security definer set search_path = public, pg_temp as $$
declare
    video uuid;
begin
    if tg_table_name = 'videos' then video := new.id; else video := old.video_id; end if;
    insert into missing_copies select id from videos_without_copy where id = video on conflict do nothing;
    return null;
end $$;
create trigger note_missing_copy after update of edge, state, visibility on videos for each row
    when (new.edge) execute function note_missing_copy();
create trigger note_missing_copy after update of is_wanted or delete on edge_copies for each row
    when (old.is_wanted) execute function note_missing_copy();

insert into missing_copies select id from videos_without_copy;
