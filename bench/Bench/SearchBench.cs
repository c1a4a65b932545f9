using System.Diagnostics;
using Lifecycle.Store.Database;
using Microsoft.Extensions.DependencyInjection;
using VideoPlatform.Data;

namespace Bench;

/// <summary>
/// Measures lists and searches of an account with a million videos, one request at a time to one replica. Their texts have about 30 words,
/// of which few are frequent, as in a language.
/// </summary>
internal static class SearchBench
{
    private const int Videos = 1_000_000;
    private const double AimMilliseconds = 50;

    /// <summary>The words <c>rare</c>, <c>some</c> and <c>often</c> are in 0.01, 1 and 10 % of the titles.</summary>
    private static readonly string[] _queries =
    [
        "",
        "sort=title",
        "q=rare",
        "q=rare&sort=relevance",
        "q=some",
        "q=some&sort=relevance",
        "q=often",
        "q=often&sort=relevance",
        "q=often+som",
        "q=%22rare%22",
    ];

    public static async Task<double> RunAsync(Session session, CancellationToken ct)
    {
        var platform = await session.StartAsync(new(UploadSettings: PlatformOptions.Unlimited), ct);
        await platform.StopWorkersAsync(ct);
        var account = await platform.AccountAsync(ct);
        var started = Stopwatch.GetTimestamp();
        var count = session.Quick ? Videos / 50 : Videos;
        await FillAsync((await platform.JoinAsync(ct)).GetRequiredService<LifecycleDatabase>(), account.Id, count, ct);
        Session.Print($"{count} videos added in {Stopwatch.GetElapsedTime(started).TotalSeconds:0} s");

        using HttpClient http = new() { BaseAddress = platform.Endpoint("upload-api-1") };
        http.DefaultRequestHeaders.Authorization = new("Bearer", account.Token);
        Session.Print("                           p50 ms   p99 ms   max ms");
        var worst = 0d;
        foreach (var query in _queries)
        {
            await MeasureAsync(http, query, 10, ct); // warms up
            var delays = await MeasureAsync(http, query, session.Quick ? 20 : 300, ct);
            Session.Print($"  {query, -24} {delays.Median, 8:0.0} {delays.Percentile(99), 8:0.0} {delays.Max, 8:0.0}");
            worst = Math.Max(worst, delays.Percentile(99));
        }

        return worst / AimMilliseconds;
    }

    private static async Task<Figures> MeasureAsync(HttpClient http, string query, int requests, CancellationToken ct)
    {
        List<double> delays = [];
        for (var i = 0; i < requests; i++)
        {
            var asked = Stopwatch.GetTimestamp();
            await http.GetByteArrayAsync($"/api/v1/videos?{query}", ct);
            delays.Add(Stopwatch.GetElapsedTime(asked).TotalMilliseconds);
        }

        return new(delays);
    }

    /// <summary>Inserts the rows that uploads and their processing write, as far as lists read them.</summary>
    private static async Task FillAsync(LifecycleDatabase database, Guid ownerId, int count, CancellationToken ct)
    {
        await using var connection = await database.Source.OpenConnectionAsync(ct);
        await RunAsync("set maintenance_work_mem = '512MB'");
        await RunAsync("delete from unindexed_videos");
        await RunAsync("drop index video_words_words"); // building it afterwards is faster
        await RunAsync(
            """
            create temporary table texts as select
                (lpad(to_hex(1700000000000 + i::bigint * 30000), 12, '0') || '7' || substr(md5(i::text), 1, 3)
                    || '8' || substr(md5(i::text), 4, 15))::uuid as id,
                (select string_agg('w' || floor(exp(random() * 10.8))::int, ' ') from generate_series(1, 5 + i % 2))
                    || case when random() < 0.0001 then ' rare' else '' end
                    || case when random() < 0.01 then ' some' else '' end
                    || case when random() < 0.1 then ' often' else '' end as title,
                (select string_agg('w' || floor(exp(random() * 10.8))::int, ' ') from generate_series(1, 25 + i % 2)) as description
            from generate_series(1, $1) i
            """,
            count
        );
        await RunAsync(
            """
            insert into videos (id, state, file_name, owner_id, title, description, source_bytes)
            select id, 'READY', 'video.mp4', $1, title, description, 1000000 from texts
            """,
            ownerId
        );
        await RunAsync("insert into video_order select id, owner_id, title, updated_at from videos where owner_id = $1", ownerId);
        await RunAsync(
            """
            insert into video_words select id, owner_id, setweight(to_tsvector('simple', title), 'A')
                || to_tsvector('simple', description) || array_to_tsvector(array['+' || privacy])
            from videos where owner_id = $1
            """,
            ownerId
        );
        await RunAsync("create index video_words_words on video_words using gin (words) with (fastupdate = off)");
        await RunAsync("vacuum analyze");

        async Task RunAsync(string sql, params object?[] parameters)
        {
            await using var command = connection.Command(sql, parameters);
            command.CommandTimeout = 0;
            await command.ExecuteNonQueryAsync(ct);
        }
    }
}
