-- In a hold's last 50 ms, gateways cannot cache. That wait only protects a newer playlist, so a hold without a new segment is renewed
-- immediately (ADR 33). Does nothing if a segment is being committed: that locks the same row.
create or replace function hold_playlists(stream text) returns void
language plpgsql security definer set search_path = public, pg_temp as $$
declare
    until timestamptz := date_trunc('second', now()) + interval '1050 ms';
begin
    perform from live_sessions
    where stream_id = stream and state in ('reserved', 'encoding') and coalesce(held_until < until, true) for no key update skip locked;
    if found then
        perform set_config('synchronous_commit', 'off', true); -- a hold is over before a crashed server is back
        -- A statement of its own, so that it sees every segment that was committed before the lock.
        update live_sessions set held_until = until, held_sequence = last.sequence
        from (select coalesce(max(sequence), -1) as sequence from live_segments where stream_id = stream) last
        where stream_id = stream and (coalesce(held_until <= now(), true) or held_sequence = last.sequence);
    end if;
end $$;
