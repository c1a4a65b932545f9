using System.Diagnostics;
using System.Net.Http.Json;
using System.Text.Json;
using Lifecycle.Store.Database;
using Microsoft.Extensions.DependencyInjection;
using VideoPlatform.Data;

namespace Bench;

/// <summary>
/// Compares searches in two accounts of 100,000 videos, in alternating requests. One has the words in its titles. The other has them in
/// transcripts of 400 words, which are copies of 1,000 texts, so that they load quickly.
/// </summary>
internal static class TranscriptsBench
{
    private const int Videos = 100_000;

    /// <summary>The words are in 0.01, 1 and 10 % of the videos.</summary>
    private static readonly string[] _queries = ["rare", "some", "often", "some&sort=relevance", "often&sort=relevance"];

    public static async Task<double> RunAsync(Session session, CancellationToken ct)
    {
        var platform = await session.StartAsync(
            new(UploadSettings: PlatformOptions.Unlimited, ApiReplicas: 1) { Workers = 1, IsMinimal = true },
            ct
        );
        await platform.StopWorkersAsync(ct);
        var (titled, captioned) = (await platform.AccountAsync(ct), await platform.AccountAsync(ct));
        var database = (await platform.JoinAsync(ct)).GetRequiredService<LifecycleDatabase>();
        await FillAsync(database, titled.Id, captioned.Id, session.Quick ? Videos / 10 : Videos, ct);
        using HttpClient http = new() { BaseAddress = platform.Endpoint("upload-api-1") };
        return await CompareAsync(http, titled.Token, captioned.Token, ct);
    }

    private static async Task<double> CompareAsync(HttpClient http, string titled, string captioned, CancellationToken ct)
    {
        Session.Print("median ms                titles  transcripts  ratio");
        var worst = 0d;
        foreach (var query in _queries)
        {
            List<(double Titles, double Transcripts)> rounds = [];
            for (var i = 0; i < 120; i++)
            {
                rounds.Add(
                    (await TimeAsync(titled, $"written{query}", "highlight"), await TimeAsync(captioned, $"spoken{query}", "moments"))
                );
            }

            var titles = new Figures(rounds.Skip(20).Select(round => round.Titles)).Median;
            var transcripts = new Figures(rounds.Skip(20).Select(round => round.Transcripts)).Median;
            Session.Print($"  {query, -21} {titles, 7:0.0} {transcripts, 12:0.0} {transcripts / titles, 6:0.00}");
            worst = Math.Max(worst, transcripts / titles);
        }

        return worst;

        async Task<double> TimeAsync(string token, string query, string evidence)
        {
            http.DefaultRequestHeaders.Authorization = new("Bearer", token);
            var asked = Stopwatch.GetTimestamp();
            var page = await http.GetFromJsonAsync<JsonElement>($"/api/v1/videos?scope=own&q={query}", ct);
            return page.GetProperty("videos")[0].TryGetProperty(evidence, out _)
                ? Stopwatch.GetElapsedTime(asked).TotalMilliseconds
                : throw new InvalidOperationException($"The result for {query} has no {evidence}.");
        }
    }

    /// <summary>Inserts the rows that searches read, without triggers.</summary>
    private static async Task FillAsync(LifecycleDatabase database, Guid titled, Guid captioned, int count, CancellationToken ct)
    {
        var script = $$"""
            set session_replication_role = replica;
            set maintenance_work_mem = '512MB';
            delete from unindexed_videos;
            drop index video_words_words, spoken_words_words;
            create temporary table cues as select n / 40 as copy, n % 40 as cue,
                (select string_agg('w' || floor(exp(random() * 10.8))::int, ' ') from generate_series(n, n + 9)) as text
            from generate_series(0, 39999) n;
            create temporary table passages as select copy, cue / 5 as ordinal, to_tsvector('simple', string_agg(text, ' ')) as words,
                array_agg(cue * 4000) as starts, array_agg(text) as texts from cues group by 1, 2;
            create index on passages (copy);
            create temporary table tracks as select copy, min(text) as title, strip(to_tsvector('simple', string_agg(text, ' '))) as words
            from cues group by 1;
            create temporary table made as select lpad(to_hex(2 * n + side), 32, '0')::uuid as id, owner::uuid, side, n % 1000 as copy,
                concat_ws(' ', case when n % 10000 = 5000 then prefix || 'rare' end, case when n % 100 = 25 then prefix || 'some' end,
                    case when n % 10 = 0 then prefix || 'often' end) as sought
            from generate_series(1, {{count}}) n, (values (0, '{{titled}}', 'written'), (1, '{{captioned}}', 'spoken'))
                as account (side, owner, prefix) order by side, n;
            analyze made, tracks, passages;
            insert into videos (id, state, file_name, owner_id, title, source_bytes)
            select id, 'READY', 'video.mp4', owner, concat_ws(' ', title, case side when 0 then sought end), 1000000
            from made join tracks using (copy);
            insert into video_words select id, owner_id,
                setweight(to_tsvector('simple', title), 'A') || array_to_tsvector(array['+' || privacy]) from videos;
            insert into captions select id, 'en', 'English', 'owner', 0, now(), '{}', '{}', '{}', '{}' from made where side = 1;
            insert into spoken_words select id, 'en', owner, words || sought::tsvector from made join tracks using (copy) where side = 1;
            insert into spoken_passages select id, 'en', ordinal, words || to_tsvector('simple', added), starts,
                texts[1:4] || (texts[5] || ' ' || added)
            from made m, lateral (select *, case ordinal when 4 then sought else '' end as added
                from passages where copy = m.copy offset 0) p where side = 1;
            create index video_words_words on video_words using gin (words) with (fastupdate = off);
            create index spoken_words_words on spoken_words using gin (words) with (fastupdate = off);
            vacuum analyze videos, video_words, captions, spoken_words, spoken_passages
            """;
        await using var connection = await database.Source.OpenConnectionAsync(ct);
        foreach (var sql in script.Split(';'))
        {
            await using var command = connection.Command(sql);
            command.CommandTimeout = 0;
            await command.ExecuteNonQueryAsync(ct);
        }
    }
}
