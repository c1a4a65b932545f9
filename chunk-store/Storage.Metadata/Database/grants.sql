-- What the service's role may do: everything with rows, nothing with the schema.
revoke all on all tables in schema public from storage_metadata;
grant select, insert, update, delete on all tables in schema public to storage_metadata;
revoke insert, update, delete on schema_migrations from storage_metadata;
