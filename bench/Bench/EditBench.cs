using System.Net.Http.Json;
using Npgsql;
using Testing;
using VideoPlatform.Data;

namespace Bench;

/// <summary>Compares a repair, ten cuts and a trim with the first encoding, each from its job's creation to its end.</summary>
internal static class EditBench
{
    /// <returns>The trim's ratio.</returns>
    public static async Task<double> RunAsync(Session session, CancellationToken ct)
    {
        // The source is copied as the top rendition, so its first encoding is as fast as one can be.
        var seconds = session.Quick ? 60 : 1200;
        var source = await Sources.VideoAsync(session, "1280x720", seconds, noise: 4, ct, bitrate: "2M");
        var platform = await session.StartAsync(new(ApiReplicas: 1) { Ladder = [], IsMinimal = true }, ct);
        platform.Http.DefaultRequestHeaders.Add("X-API-Key", (await platform.AccountAsync(ct)).ApiKey);
        await using var database = NpgsqlDataSource.Create(await platform.ConnectionStringAsync("videodb", ct));
        var video = await platform.UploadAsync(source, ct);
        var first = await SecondsAsync(1, "first encoding");

        await database.ExecuteAsync("update video_versions set needs_repair = true, catalogue = catalogue #- '{video,0,delay}'", [], ct);
        Session.Print($"repair over the first encoding: {await SecondsAsync(2, "repair") / first:0.000}");

        // Their ends lie at all distances from the key frames.
        var cuts = Enumerable.Range(1, 10).Select(i => Math.Round(i * seconds / 11.0, 3)).Select(start => new { start, end = start + 2.7 });
        await EditAsync(new { cuts });
        Session.Print($"ten cuts over the first encoding: {await SecondsAsync(3, "ten cuts") / first:0.000}");

        await EditAsync(
            new
            {
                start = 14.5,
                end = seconds - 14.5,
                cuts = cuts.Take(0),
            }
        );
        return await SecondsAsync(4, "trim") / first;

        async Task EditAsync(object body)
        {
            using var response = await platform.Http.PutAsJsonAsync($"/api/v1/videos/{video}/trim", body, ct);
            response.EnsureSuccessStatusCode();
        }

        async Task<double> SecondsAsync(int version, string name)
        {
            const string Taken = "select extract(epoch from finished_at - created_at)::float8 from jobs where version = $1 and state = $2";
            var taken = await Poll.UntilAsync(
                () => database.ScalarAsync<double>(Taken, [version, "completed"], ct),
                each => each > 0,
                TimeSpan.FromMinutes(20),
                name
            );
            const string Bytes = "select sum(b::bigint)::float8 from video_versions, jsonb_path_query(catalogue, 'strict $.**.bytes') b";
            Session.Print(
                $"{name}: {taken:0.0} s for {await database.ScalarAsync<double>($"{Bytes} where version = $1", [version], ct) / 1e6:0} MB"
            );
            return taken;
        }
    }
}
