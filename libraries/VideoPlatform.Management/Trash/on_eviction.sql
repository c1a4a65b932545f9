delete from trashed_rows where source = 'restream_targets' and entry_id in (select id from trash where owner_id = $1)
