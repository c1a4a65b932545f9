-- Only for the test cluster's database: see docs/developing/faults.md.
-- Every lease of a live session gets the same fencing token, so the check lets a worker write after another one has taken over.
create function same_token() returns trigger language plpgsql as 'begin new.lease_token = 1; return new; end';
create trigger unfenced before update on live_sessions for each row when (new.lease_token is not null) execute function same_token();
