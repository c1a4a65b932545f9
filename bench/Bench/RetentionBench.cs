using System.Diagnostics;
using System.Net.Http.Json;
using System.Text.Json;
using Npgsql;

namespace Bench;

/// <summary>Measures the preview of both retention rules, among a million videos that were last used within ten years.</summary>
internal static class RetentionBench
{
    private const double AimSeconds = 5;

    public static async Task<double> RunAsync(Session session, CancellationToken ct)
    {
        PlatformOptions options = new(UploadSettings: PlatformOptions.Unlimited, ApiReplicas: 1) { Workers = 1, IsMinimal = true };
        var platform = await session.StartAsync(options, ct);
        await platform.StopWorkersAsync(ct);
        var admin = await platform.AccountAsync(ct);
        await using var database = NpgsqlDataSource.Create(await platform.ConnectionStringAsync("videodb", ct));
        foreach (var sql in (string[])[Filling(admin.Id, session.Quick ? 20_000 : 1_000_000), "vacuum analyze"])
        {
            await using var command = database.CreateCommand(sql);
            command.CommandTimeout = 0;
            await command.ExecuteNonQueryAsync(ct);
        }

        List<double> seconds = [];
        foreach (var _ in session.Quick ? [0] : Enumerable.Range(0, 5))
        {
            using HttpRequestMessage request = new(HttpMethod.Get, "/api/v1/retention/preview?archive_months=12&trash_months=60");
            request.Headers.Authorization = new("Bearer", admin.Token);
            var asked = Stopwatch.GetTimestamp();
            using var response = await platform.Http.SendAsync(request, ct);
            var preview = await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonElement>(ct);
            seconds.Add(Stopwatch.GetElapsedTime(asked).TotalSeconds);
            Session.Print($"  {seconds[^1]:0.00} s  {preview}");
        }

        return new Figures(seconds).Median / AimSeconds;
    }

    private static string Filling(Guid admin, int videos) =>
        $$"""
            set session_replication_role = replica;
            update users set role = 'admin' where id = '{{admin}}';
            update site set counts_use_since = current_date - 3650;
            insert into videos (id, state, version, file_name, source_bytes, owner_id, title, created_at)
            select lpad(to_hex(n), 32, '0')::uuid, 'READY', 1, 'a.mp4', 1e9, '{{admin}}', 'Lecture ' || n, now() - interval '3650 days'
            from generate_series(1, {{videos}}) n;
            insert into video_versions (video_id, version, catalogue, conformance, media, summary)
            select id, 1, '{}', '{}', '{}', '{"renditions":[{"name":"1080p","width":1920,"height":1080,"bitrate":4000000},
                {"name":"720p","width":1280,"height":720,"bitrate":2000000},{"name":"360p","width":640,"height":360,"bitrate":600000}]}'
            from videos;
            insert into video_usage (video_id, owner_id, is_deleted, source, renditions) select id, owner_id, false, 1e9, 1e9 from videos;
            insert into video_uses (video_id, used_on) select id, current_date - (random() * 3650)::int from videos;
            delete from unindexed_videos;
            """;
}
