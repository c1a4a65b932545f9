delete from restream_targets where stream_id = any(array(select id from streams where owner_id = $1))
    or channel_id = any(array(select id from channels where owner_id = $1))
