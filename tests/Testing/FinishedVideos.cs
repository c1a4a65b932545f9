namespace Testing;

/// <summary>Fills a database as years of use would.</summary>
public static class FinishedVideos
{
    /// <summary>
    /// Inserts videos from 2020 on with three tasks each, without triggers, for speed. The first 25 and one in a thousand have failed and
    /// have the word "zebra". Needs two accounts: the second owns one in a thousand, the first all others. The oldest 5,000 are also
    /// streams, edge copies and uploads to the chunk store. Ids sort by age, and before those of new rows.
    /// </summary>
    public static string Sql(int videos, int historyRows) =>
        $$"""
            set session_replication_role = replica;
            create function pg_temp.id(n int) returns uuid language sql immutable as 'select lpad(to_hex(n), 32, ''0'')::uuid';
            insert into videos (id, state, sequence, version, file_name, source_bytes, owner_id, privacy, created_at, updated_at)
            select pg_temp.id(n), case when n % 1000 = 1 or n <= 25 then 'FAILED' else 'READY' end, {{historyRows}}, 1, 'a.mp4', 1000,
                (select id from users where role = 'user' order by id offset (n % 1000 = 0)::int limit 1),
                case when n % 10 = 0 then 'public' else 'unlisted' end, at, at
            from generate_series(1, {{videos}}) n, lateral (select timestamptz '2020-01-01' + n * interval '1 min' as at) age;
            insert into video_history (video_id, sequence, trigger, state) select id, n, 'Filled', state from videos,
                generate_series(1, {{historyRows}}) n;
            insert into video_versions (video_id, version, catalogue, conformance, media)
            select id, 1, '{"version":1,"durationSeconds":1,"video":[],"audio":[]}', '{}', '{}' from videos;
            insert into video_order select id, owner_id, md5(id::text), updated_at from videos;
            insert into video_words
            select id, owner_id, to_tsvector('simple', 'holiday' || case when state = 'FAILED' then ' zebra' else '' end)
                || array_to_tsvector(array['+' || privacy]) from videos;
            delete from unindexed_videos;
            insert into jobs (id, video_id, state, version, created_at, started_at, finished_at)
            select id, id, case state when 'READY' then 'completed' else 'failed' end, 1, created_at, created_at, created_at from videos;
            insert into tasks (id, job_id, video_id, kind, ordinal, state, priority, job_sequence)
            select overlay(id::text placing n::text from 1)::uuid, id, id, task, 0, 'done', 5, sequence
            from jobs, unnest(array['plan', 'audio', 'finalize']) with ordinality as each (task, n);
            insert into task_runs (task_id, lease_token, attempt, worker_id, outcome) select id, 0, 1, 'worker-old', 'Completed' from tasks;
            insert into dead_letters (id, task_id, job_id, video_id, category, reason, attempts)
            select t.id, t.id, j.id, j.id, 'media', 'Filled', 1 from jobs j join tasks t on t.job_id = j.id where j.state = 'failed';
            insert into webhook_deliveries (id, webhook_id, event, payload, state, ended_at)
            select j.id, w.id, 'job.completed', '', case j.state when 'failed' then 'failed' else 'delivered' end, now()
            from jobs j, webhooks w;
            insert into webhook_attempts (delivery_id, lease_token) select id, 0 from webhook_deliveries;
            insert into streams (id, owner_id, title, start_time, ingest_endpoints, request_sha256, status, workflow_state, video_id,
                accepted_at, persisted_at, ended_at)
            select id, owner_id, 'Filled', created_at, '[]', '', 'COMPLETE', 'Succeeded', id, created_at, created_at, created_at
            from videos order by id limit 5000;
            insert into live_sessions (stream_id, state, slots, swept_at, sweeps) select id, 'closed', 1, ended_at, 2 from streams;
            insert into chunk_uploads (id, video_id, title) select id, id, 'Filled' from videos order by id limit 5000;
            insert into edge_copies (id, video_id) select id, id from videos where state = 'READY' order by id limit 5000;
            update videos set edge = true where id in (select video_id from edge_copies);
            insert into video_usage select id, owner_id, false, source_bytes, 0, 0, now() + interval '30 days' from videos;
            insert into video_views (video_id, count) select id, 1 from videos;
            insert into workers (id, instance, slots) values ('worker-old', gen_random_uuid(), 1);
            insert into turns (owner, served) values ('left long ago', -1e9);
            delete from totals where kind <> 'processed';
            insert into totals select 'jobs', state, count(*) from jobs group by state
            union all select 'bytes', '', sum(source_bytes) from videos;
            analyze;
            """;
}
