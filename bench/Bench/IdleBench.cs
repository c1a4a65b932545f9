using Npgsql;
using VideoPlatform.Data;

namespace Bench;

/// <summary>Measures what the services of a platform without clients use: CPU time, memory, and statements to Postgres.</summary>
internal static class IdleBench
{
    private const double ScalePercent = 5;

    public static async Task<double> RunAsync(Session session, CancellationToken ct)
    {
        Environment.SetEnvironmentVariable("POSTGRES_OPTIONS", "-c shared_preload_libraries=pg_stat_statements");
        var platform = await session.StartAsync(new(AsShipped: true), ct);
        await using var database = NpgsqlDataSource.Create(await platform.ConnectionStringAsync("videodb", ct));
        await database.ExecuteAsync("create extension pg_stat_statements", [], ct);
        var period = TimeSpan.FromSeconds(session.Quick ? 10 : 60);
        await Task.Delay(period, TimeProvider.System, ct); // until the services have slowed their polls

        await database.ExecuteAsync("select pg_stat_statements_reset()", [], ct);
        var before = platform.Services.ToDictionary(name => name, name => ProcessTimes.CpuSeconds(platform.Pid(name)).Total);
        await Task.Delay(period, TimeProvider.System, ct);
        var uses = platform
            .Services.Select(name =>
                (
                    Name: name,
                    Percent: 100 * (ProcessTimes.CpuSeconds(platform.Pid(name)).Total - before[name]) / period.TotalSeconds,
                    Resident: ProcessTimes.Bytes(platform.Pid(name), "VmRSS") >> 20,
                    Own: ProcessTimes.Bytes(platform.Pid(name), "RssAnon") >> 20,
                    Share: ProcessTimes.Bytes(platform.Pid(name), "Pss", "smaps_rollup") >> 20
                )
            )
            .ToList();
        uses.Add(
            ("all", uses.Sum(use => use.Percent), uses.Sum(use => use.Resident), uses.Sum(use => use.Own), uses.Sum(use => use.Share))
        );
        Session.Print("                      % of a core  MiB resident  MiB not shared  MiB with its share");
        uses.ForEach(use => Session.Print($"  {use.Name, -22} {use.Percent, 8:0.0} {use.Resident, 13} {use.Own, 15} {use.Share, 19}"));

        foreach (var group in (string[])["userid::regrole::text", @"left(regexp_replace(query, '\s+', ' ', 'g'), 100)"])
        {
            Session.Print("statements a second, of all replicas");
            var statements = await database.ListAsync(
                $"select {group}, sum(calls)::float8 from pg_stat_statements group by 1 order by 2 desc limit 15",
                [],
                row => $"  {row.GetDouble(1) / period.TotalSeconds, 6:0.00}  {row.GetString(0)}",
                ct
            );
            statements.ForEach(Session.Print);
        }

        // The second minute still includes the compiling of code that runs for the first time, such as that for closing idle connections.
        List<string> later = [];
        while (later.Count < (session.Quick ? 1 : 4))
        {
            var spent = CpuSeconds();
            await Task.Delay(period, TimeProvider.System, ct);
            later.Add($"{100 * (CpuSeconds() - spent) / period.TotalSeconds:0.0}");
        }

        Session.Print($"% of a core in the following periods: {string.Join(", ", later)}");
        return uses[^1].Percent / ScalePercent;

        double CpuSeconds() => platform.Services.Sum(name => ProcessTimes.CpuSeconds(platform.Pid(name)).Total);
    }
}
