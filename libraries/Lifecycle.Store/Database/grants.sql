-- What each service's role may do. Applied after the migrations, every time: a service that needs more gets it here.
-- Of its own accord none may change the schema. A row lock (for update, for share ...) needs the right to update some column.
revoke all on all tables in schema public from upload_api, live_api, processing_worker, streaming_api;
grant select on applied_migrations, schema_migrations to upload_api, live_api, processing_worker, streaming_api;
grant usage on sequence lease_tokens to upload_api, live_api, processing_worker;

-- Accounts, uploads, jobs, webhooks, monitoring: everything.
grant select, insert, update, delete on all tables in schema public to upload_api;
revoke insert, update, delete on migration_log, applied_migrations, schema_migrations, used_features from upload_api;
revoke update on audit_log from upload_api;

-- Live streams: knows who calls, not their passwords, and changes no account.
grant select (id, email, role, api_key_version, tier, daily_quota, created_at, closed_at, disabled_at) on users to live_api;
grant select on logins, user_grants to live_api;
grant select (registration, trash_days) on site to live_api;
grant insert on audit_log to live_api, processing_worker;
grant select on storage_quotas, account_usage, video_usage, restorable_videos to live_api;
grant select (video_id, kind, total_size) on upload_sessions to live_api;
grant select, update (last_used_at) on api_keys to live_api;
grant select, insert, update, delete on rate_buckets, streams, stream_steps, live_sessions, live_tracks, live_segments, live_recordings, outbox to live_api;
grant select, update on workers to live_api;
grant select, insert, update, delete on restream_targets, channels to live_api;
grant select (id, owner_id) on playlists to live_api;
grant select on videos, jobs, tasks to live_api;

-- The work: every video, and nobody's account.
grant select, insert, update, delete on
    videos, video_history, video_versions, early_segments, video_views, jobs, job_dependencies, tasks, task_runs, dead_letters, outbox, workers, sweeps, chunk_uploads, edge_copies, turns,
    streams, stream_steps, live_sessions, live_tracks, live_segments, live_recordings, worker_faults
    to processing_worker;
grant select (id, playlist_id) on channels to processing_worker;
grant select (id, owner_id, video_ids), update (video_ids, updated_at) on playlists to processing_worker;
grant select, insert, delete on outlines to processing_worker;
grant select, delete on upload_sessions, upload_parts to processing_worker;
grant update (idempotency_key) on upload_sessions to processing_worker;
grant select, insert, update, delete on video_order, video_words to processing_worker;
grant select, insert, update, delete on captions, caption_jobs, spoken_words, spoken_passages to processing_worker;
grant select, insert, delete on slides to processing_worker;
grant select, insert, update on slide_readers to processing_worker;
grant select, insert on restorable_videos to processing_worker;
grant select, delete on missing_copies to processing_worker;
grant select, insert, update on optimizations to processing_worker;
grant select, insert, update, delete on video_sources, poster_uploads to processing_worker;
grant select, update, delete on audio_descriptions to processing_worker;
grant select, insert, delete on described_tracks to processing_worker;

-- What a change of a video, job or stream tells the owner's webhooks; their addresses' secrets stay unread.
grant select (id, owner_id, events, is_active), update (id) on webhooks to live_api, processing_worker;
grant select, insert, update on webhook_deliveries to live_api, processing_worker;

-- Playback: reads what is played, counts views.
grant select on videos, video_versions, early_segments, jobs, edge_copies, streams, live_sessions, live_tracks, live_segments to streaming_api;
grant select on outlines to streaming_api;
grant select on described_tracks to streaming_api;
grant select (video_id, source_key, deleted_captions) on video_sources to streaming_api;
grant select (id, owner_id, title, visibility, next_start_at, poster_at) on channels to streaming_api;
grant select, insert, update, delete on live_viewers to streaming_api;
grant select (job_id) on dead_letters to streaming_api;
grant select, insert, update on video_views, video_uses, viewing_days, viewing_batches to streaming_api;
grant select on captions, slides to streaming_api;
grant select (id, owner_id, public_key) on signing_keys to streaming_api;
grant select on grantees, user_grants, granted_videos, linked_videos to streaming_api;

-- The triggers that keep totals run with the owner's rights. No service may call their functions, or attach them to a table of its own.
revoke execute on all functions in schema public from public;
grant execute on function refuse_older_release to public;
grant execute on function hold_playlists, want_segment to streaming_api;
-- By name, so that the grants of 1.0.0 leave these in place.
grant execute on function add_hundredths, finishes, finishes_served to upload_api;
grant execute on function is_unpublished, format_of, shown_seconds to upload_api, live_api, processing_worker, streaming_api;
grant execute on function erase_from_audit_log to upload_api;
grant execute on function mailbox_of, use_feature, move_to_trash to upload_api, live_api;

grant select, insert, delete on live_parts to processing_worker;
grant select on live_parts to streaming_api;

grant select, insert, update, delete on live_pushes to live_api;
grant select, delete on live_pushes to processing_worker;

select fence_older_services(); -- a backup has the fences, but not the right to use them
