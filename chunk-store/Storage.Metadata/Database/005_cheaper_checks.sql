-- The same rules without counted repetitions, for which Postgres builds a state per repetition. Existing rows have met them already.
alter domain object_id drop constraint object_id_check;
alter domain object_id add constraint object_id_check check (value ~ '^[A-Za-z0-9_-]+$' and octet_length(value) <= 64) not valid;
alter domain sha256_hex drop constraint sha256_hex_check;
alter domain sha256_hex add constraint sha256_hex_check check (value ~ '^[0-9a-f]+$' and octet_length(value) = 64) not valid;
