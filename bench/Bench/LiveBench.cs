using Lifecycle.Contracts.Storage;
using Lifecycle.Store.Database;
using Microsoft.Extensions.DependencyInjection;
using VideoPlatform.Data;

namespace Bench;

/// <summary>
/// Measures requests for a live stream's playlist at 64 connections, to one replica and through the gateway to both, while the stream grows
/// by a segment every two seconds. The peer is nginx with the same text as a static file.
/// </summary>
internal static class LiveBench
{
    private const int Connections = 64;

    /// <summary>A window of 300 s.</summary>
    private const int Segments = 150;

    private static readonly TimeSpan _segment = TimeSpan.FromSeconds(2);

    public static async Task<double> RunAsync(Session session, CancellationToken ct)
    {
        var files = Directory.CreateDirectory(Path.Combine(session.Scratch, "peer")).FullName;
        var platform = await session.StartAsync(new(PeerFiles: files), ct);
        var video = await platform.UploadAsync(await Sources.VideoAsync(session, "854x480", 2, noise: 6, ct), ct);
        await StatusClient.ReadyAsync(platform.Gateway, video, ct);
        await platform.StopWorkersAsync(ct);
        var database = (await platform.JoinAsync(ct)).GetRequiredService<LifecycleDatabase>();
        var stream = $"bench-{Guid.NewGuid():N}-live";
        await BeginAsync(database, stream, ct);
        for (var sequence = 0; sequence < Segments; sequence++)
        {
            await AddAsync(database, stream, sequence, ct);
        }

        var path = $"/stream/{stream}/manifest/480p";
        var text = await platform.Http.GetByteArrayAsync(path, ct);
        await File.WriteAllBytesAsync(Path.Combine(files, "480p.m3u8"), text, ct);
        Dictionary<string, Uri> targets = new(StringComparer.Ordinal)
        {
            ["nginx, the same text"] = new(platform.Endpoint("peer"), "/480p.m3u8"),
            ["replica"] = new(platform.Endpoint("streaming-api-1"), path),
            ["gateway, 2 replicas"] = new(platform.Gateway, path),
            // The most that caching live playlists could give: this one has a single segment.
            ["gateway, from its cache"] = new(platform.Gateway, $"/stream/{video}/manifest/480p"),
        };

        using var ended = CancellationTokenSource.CreateLinkedTokenSource(ct);
        var growing = GrowAsync(database, stream, Segments, ended.Token);
        var comparison = await Comparison.RunAsync(session, targets, most: 8, seconds: 3, (target, seconds) =>
            Load.RunAsync(session, target, Connections, seconds, ct)
        );
        await ended.CancelAsync();
        var segments = await growing;
        Session.Print(
            $"a playlist of {text.Length / 1e3:0.0} kB, {Connections} connections (wrk, on the same {Environment.ProcessorCount} "
                + $"cores), {segments - Segments} segments added meanwhile"
        );
        comparison.Print();
        foreach (var name in targets.Keys.Skip(1))
        {
            Session.Print($"{name} over nginx: {comparison.Ratio(name, "nginx, the same text").Text()}");
        }

        return comparison.Ratio("gateway, 2 replicas", "nginx, the same text").Median;
    }

    /// <summary>
    /// Inserts the rows that the orchestrator and a worker write. The lease belongs to no worker and does not expire during the run.
    /// </summary>
    private static async Task BeginAsync(LifecycleDatabase database, string stream, CancellationToken ct)
    {
        await using var connection = await database.Source.OpenConnectionAsync(ct);
        await connection.ExecuteAsync(
            """
            insert into streams (id, title, start_time, ingest_endpoints, request_sha256, status, workflow_state, playback_at, video_id)
            values ($1, 'Bench', now(), '[]', '\x00', 'LIVE', 'WorkflowSucceeded', now(), $2)
            """,
            [stream, Guid.CreateVersion7()],
            ct
        );
        await connection.ExecuteAsync(
            """
            insert into live_sessions (stream_id, state, slots, lease_token, lease_until, generation)
            values ($1, 'encoding', 1, 1, now() + interval '1 hour', 1)
            """,
            [stream],
            ct
        );
        await connection.ExecuteAsync(
            """
            insert into live_tracks (
                stream_id, generation, track, kind, init_key, init_bytes, init_sha256, codecs, bandwidth, width, height, frame_rate)
            select $1, 1, track, case when height is null then 'audio' else 'video' end,
                $2 || track, 700, '', codecs, 1500000, width, height, 30
            from (values ('480p', 'avc1.64001e', 854, 480), ('240p', 'avc1.64000d', 426, 240), ('audio', 'mp4a.40.2', null, null))
                as tracks (track, codecs, width, height)
            """,
            [stream, ObjectKeys.Stream(stream)],
            ct
        );
    }

    private static Task AddAsync(LifecycleDatabase database, string stream, int sequence, CancellationToken ct) =>
        database.Source.ExecuteAsync(
            """
            insert into live_segments (stream_id, sequence, track, generation, object_key, bytes, sha256, duration, program_date_time)
            select $1, $2, track, 1, $3 || track || $2, 350000, repeat('0', 64), 2, now() from live_tracks where stream_id = $1
            """,
            [stream, (long)sequence, ObjectKeys.Stream(stream)],
            ct
        );

    /// <returns>The final number of segments.</returns>
    private static async Task<int> GrowAsync(LifecycleDatabase database, string stream, int sequence, CancellationToken ct)
    {
        using PeriodicTimer timer = new(_segment, TimeProvider.System);
        try
        {
            while (await timer.WaitForNextTickAsync(ct))
            {
                await AddAsync(database, stream, sequence++, ct);
            }
        }
        catch (OperationCanceledException)
        {
            // The measurement is over.
        }

        return sequence;
    }
}
