-- A stream whose encoder waits for an input that can be shown holds no slot meanwhile; and its owner reads how the input is.
alter table live_sessions drop constraint live_sessions_state_check;
alter table live_sessions add constraint live_sessions_state_check check (state in ('reserved', 'encoding', 'parked', 'recording', 'closed'));
alter table live_sessions add column input_report jsonb;
