-- Until held_until, every replica ends the stream's playlists at held_sequence, so that gateways can cache them (ADR 33).
alter table live_sessions add column held_until timestamptz, add column held_sequence bigint;

-- Holds a running stream's playlists to the end of this second, and 50 ms more for gateways whose clocks are behind. Does nothing if they
-- are held already, or a segment is being committed: that locks the same row.
create function hold_playlists(stream text) returns void language plpgsql security definer set search_path = public, pg_temp as $$
begin
    perform from live_sessions
    where stream_id = stream and state in ('reserved', 'encoding') and coalesce(held_until <= now(), true) for no key update skip locked;
    if found then
        perform set_config('synchronous_commit', 'off', true); -- a hold is over before a crashed server is back
        -- A statement of its own, so that it sees every segment that was committed before the lock.
        update live_sessions set held_until = date_trunc('second', now()) + interval '1050 ms',
            held_sequence = (select coalesce(max(sequence), -1) from live_segments where stream_id = stream)
        where stream_id = stream;
    end if;
end $$;
