-- The former owner could still read a video through its upload's session, token or Idempotency-Key.
with sessions as (delete from upload_sessions where video_id = any($1)),
tokens as (delete from upload_tokens where owner_id = $3 and video_id = any($1))
delete from idempotency_keys where video_id = any($1)
