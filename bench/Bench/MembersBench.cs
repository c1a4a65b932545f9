using System.Diagnostics;
using Npgsql;

namespace Bench;

/// <summary>
/// Compares the pages of a member with those of an owner, among 100,000 accounts in 5,000 groups. Both find 200 private videos: the owner
/// in ten playlists of its own, and the member through ten groups, in those of ten owners.
/// </summary>
internal static class MembersBench
{
    /// <summary>The word <c>lecture</c> is in every private title, and <c>seven</c> in one of each playlist.</summary>
    private static readonly string[] _pages = ["/", "/?q=lecture", "/?q=seven"];

    public static async Task<double> RunAsync(Session session, CancellationToken ct)
    {
        PlatformOptions options = new(UploadSettings: PlatformOptions.Unlimited, ApiReplicas: 1) { Workers = 1, IsMinimal = true };
        var platform = await session.StartAsync(options, ct);
        await platform.StopWorkersAsync(ct);
        Account[] accounts = [await platform.AccountAsync(ct), await platform.AccountAsync(ct)];
        await using var database = NpgsqlDataSource.Create(await platform.ConnectionStringAsync("videodb", ct));
        foreach (var sql in (string[])[Filling(accounts[0].Id, accounts[1].Id, session.Quick ? 250 : 5000), "vacuum analyze"])
        {
            await using var command = database.CreateCommand(sql);
            command.CommandTimeout = 0;
            await command.ExecuteNonQueryAsync(ct);
        }

        using HttpClient http = new() { BaseAddress = platform.Endpoint("web-1") };
        Session.Print("  median ms       owner   member    ratio");
        var worst = 0d;
        foreach (var page in _pages)
        {
            await MeasureAsync(http, page, accounts, 30, ct); // warms up
            var (owner, member) = await MeasureAsync(http, page, accounts, session.Quick ? 10 : 60, ct);
            Session.Print($"  {page, -12} {owner, 8:0.0} {member, 8:0.0} {member / owner, 8:0.00}");
            worst = Math.Max(worst, member / owner);
        }

        return worst;
    }

    private static async Task<(double Owner, double Member)> MeasureAsync(
        HttpClient http,
        string page,
        Account[] accounts,
        int rounds,
        CancellationToken ct
    )
    {
        var delays = Array.ConvertAll(accounts, _ => new List<double>());
        foreach (var (side, account) in Session.Rounds(rounds).SelectMany(round => Session.InTurn(round, accounts.Index())))
        {
            using HttpRequestMessage request = new(HttpMethod.Get, page);
            request.Headers.Add("Cookie", $"videoplatform-session={account.Token}");
            var asked = Stopwatch.GetTimestamp();
            using var response = await http.SendAsync(request, ct);
            delays[side].Add(Stopwatch.GetElapsedTime(asked).TotalMilliseconds);
            if (!(await response.Content.ReadAsStringAsync(ct)).Contains("biology", StringComparison.Ordinal))
            {
                throw new InvalidOperationException($"{page} responded with {(int)response.StatusCode} and without the account's courses.");
            }
        }

        return (new Figures(delays[0]).Median, new Figures(delays[1]).Median);
    }

    /// <summary>
    /// Inserts, without triggers, 20 members for each group, and a granted playlist of 20 videos. One of them also has a grant of its own.
    /// The videos of 100 other playlists are public. Each account has progress in a video, and the member in half of its own.
    /// </summary>
    private static string Filling(Guid owner, Guid member, int groups) =>
        $$"""
            set session_replication_role = replica;
            create function pg_temp.id(n int) returns uuid language sql stable as 'select lpad(to_hex(n + 1), 32, ''0'')::uuid';
            create temporary table lectures as
            select n, pg_temp.id(n) as id, pg_temp.id(c) as course, case when c < 10 then '{{owner}}' else pg_temp.id(c) end as owner,
                case when c between 100 and 199 then 'public' else 'private' end as privacy,
                case when c < 20 then 'biology' else 'history' end as subject
            from generate_series(0, {{groups}} * 20 - 1) n, mod(n, {{groups}}) c;
            insert into users (id, email, password_hash, role, display_name)
            select id, n || '@example.com', '', 'user', 'Name ' || n from lectures;
            insert into groups (id, name) select id, 'Class ' || n from lectures where id = course;
            insert into group_members (group_id, user_id, role) select course, id, 'member' from lectures
            union all select pg_temp.id(n), '{{member}}', 'member' from generate_series(10, 19) n;
            insert into videos (id, state, file_name, source_bytes, owner_id, privacy, title)
            select id, 'READY', 'a.mp4', 1000, owner, privacy, subject || case when privacy = 'public' then ' talk'
                when n / {{groups}} = 7 then ' lecture seven' else ' lecture' end from lectures;
            insert into video_order select id, owner_id, title, updated_at from videos;
            insert into video_words
            select id, owner_id, setweight(to_tsvector('simple', title), 'A') || array_to_tsvector(array['+' || privacy]) from videos;
            delete from unindexed_videos;
            insert into playlists (id, owner_id, title, indexed_title, words, video_ids)
            select course, owner, subject, subject, to_tsvector('simple', subject), array_agg(id)
            from lectures group by course, owner, subject;
            insert into playlist_entries (playlist_id, video_id) select course, id from lectures;
            insert into grants (id, group_id, playlist_id, role) select gen_random_uuid(), id, id, 'viewer' from groups;
            insert into grants (id, group_id, video_id, role) select gen_random_uuid(), id, id, 'viewer' from groups;
            insert into viewer_progress (user_id, video_id, source_key, played, is_finished, stopped_at)
            select case when watched then '{{member}}' else id end, id, '', '{[0,60000)}', n % 3 = 0, 60000
            from lectures, cast(n % {{groups}} between 10 and 19 and n / {{groups}} < 10 as boolean) watched;
            """;
}
