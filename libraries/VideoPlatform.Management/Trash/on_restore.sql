delete from trashed_rows where source = 'offers'
