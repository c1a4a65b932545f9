-- An ingest has deleted the pieces that followed the backup, so recordings do not wait for it.
update live_pushes set is_finished = true where not is_finished
