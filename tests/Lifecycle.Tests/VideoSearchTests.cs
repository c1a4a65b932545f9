using System.Net;
using System.Text.Json;
using Lifecycle.Store.Descriptions;
using VideoPlatform.Management.Videos;

namespace Lifecycle.Tests;

/// <summary>What <c>GET /api/v1/videos</c> finds, and in which order.</summary>
public sealed class VideoSearchTests(SharedStore shared) : IClassFixture<SharedStore>, IAsyncLifetime
{
    private readonly TestStore _store = shared.Store;
    private ApiHost _host = null!;
    private HttpClient _client = null!;
    private Guid _owner;

    public async ValueTask InitializeAsync()
    {
        await shared.EmptyAsync();
        _host = await shared.HostAsync();
        (_owner, var token) = await _host.RegisterAsync(Ct);
        _client = _host.Client(token);
    }

    public ValueTask DisposeAsync()
    {
        _client.Dispose();
        return default;
    }

    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("q=holiday", "1 3")]
    [InlineData("q=HOLIDAY+sea", "1")]
    [InlineData("q=\"the+sea\"", "1 2")]
    [InlineData("q=\"sea+the\"", "")]
    [InlineData("q=sea+-holiday", "2")]
    [InlineData("q=mountains+or+storm", "2 3")]
    [InlineData("q=wi-fi", "3")]
    [InlineData("q=wi+fi", "3")]
    [InlineData("q=2024", "2")]
    [InlineData("q=holi", "1 3")]
    [InlineData("q=the+sea+or+moun", "1 2 3")]
    [InlineData("q=wi-f", "3")]
    [InlineData("q=holi+sea", "")]
    [InlineData("q=\"holi\"", "")]
    [InlineData("q=sea+-holi", "1 2")]
    [InlineData("q=!!!", "")]
    [InlineData("q=%CC%81", "")]
    [InlineData("q=", "1 2 3")]
    [InlineData("tag=sun", "1 2")]
    [InlineData("tag=Sun&tag=o'clock\\", "2")]
    [InlineData("tag=sun&q=storm", "2")]
    [InlineData("tag=su", "")]
    [InlineData("visibility=public", "3")]
    [InlineData("visibility=public&q=sea", "")]
    [InlineData("Status=PENDING+&limit=", "1 2 3")]
    [InlineData("visibility=Public", "3")]
    [InlineData("createdAfter=2999-01-01", "")]
    [InlineData("created_before=2999-01-01T00:00:00+01:00", "1 2 3")]
    [InlineData("created_after=20200101", "1 2 3")]
    [InlineData("created_after=Fri,+17+Jan+2020+09:55:00+GMT", "1 2 3")]
    [InlineData("status=pending", "1 2 3")]
    [InlineData("status=ready", "")]
    [InlineData("status=ready&q=sea", "")]
    [InlineData("created_after=2020-01-01", "1 2 3")]
    [InlineData("created_after=2999-01-01T00:00:00Z", "")]
    [InlineData("created_before=2999-01-01T00:00:00%2B01:00&q=sea", "1 2")]
    public async Task A_search_finds_what_it_describes(string query, string found)
    {
        await VideoAsync("a.mp4", """{"title":"1","description":"Holiday by the sea","tags":["sun"]}""");
        await VideoAsync("2_Storm_2024.mp4", """{"description":"The sea","tags":["sun","o'clock\\"]}""");
        await VideoAsync("3.mp4", """{"description":"Holiday in the mountains, with Wi-Fi","visibility":"public"}""");
        using var stranger = _host.Client((await _host.RegisterAsync(Ct)).Token);
        foreach (
            var sort in (string[])
                [
                    "created_at",
                    "title",
                    "-updated_at",
                    .. query.StartsWith("q=", StringComparison.Ordinal) && query != "q=" ? (string[])["relevance"] : [],
                ]
        )
        {
            var list = await ListAsync($"{query}&sort={sort}");
            Assert.Equal(found, string.Join(' ', Titles(list).Select(title => title[..1]).Order(StringComparer.Ordinal)));
            Assert.Equal(Titles(list).Count, list.GetProperty("total").GetInt32());
            Assert.Empty(Titles(await ListAsync($"{query}&sort={sort}", stranger)));
        }
    }

    [Fact]
    public async Task The_best_match_comes_first_and_says_why_it_was_found()
    {
        await VideoAsync("a.mp4", """{"title":"Title of the sea"}""");
        await VideoAsync("b.mp4", """{"title":"Tagged","tags":["deep sea"]}""");
        await VideoAsync(
            "c.mp4",
            $$"""{"title":"Described","description":"{{string.Concat(Enumerable.Repeat("word ", 50))}}<b>Sea</b>, the rest"}"""
        );
        var list = await ListAsync("q=SEA&sort=relevance");
        Assert.Equal(["Title of the sea", "Tagged", "Described"], Titles(list));
        Assert.Equal(
            ["Title of the \u0002sea\u0003", "deep \u0002sea\u0003", "…word word word word word <b>\u0002Sea\u0003</b>, the rest"],
            list.GetProperty("videos").EnumerateArray().Select(video => video.GetProperty("highlight").GetString())
        );
        Assert.False((await ListAsync("")).GetProperty("videos")[0].TryGetProperty("highlight", out _));
        Assert.Equal(["Tagged"], Titles(await ListAsync("q=dee&sort=relevance")));
        Assert.Equal("\u0002deep\u0003 sea", (await ListAsync("q=dee")).GetProperty("videos")[0].GetProperty("highlight").GetString());
    }

    /// <summary>The mark of the visibility is part of the query, but says nothing about relevance.</summary>
    [Fact]
    public async Task A_title_counts_more_than_a_description_that_repeats_the_word()
    {
        await VideoAsync("a.mp4", """{"title":"The sea","visibility":"public"}""");
        await VideoAsync("b.mp4", """{"title":"Other","description":"sea, sea, sea, sea, sea and sea","visibility":"public"}""");
        Assert.Equal(["The sea", "Other"], Titles(await ListAsync("q=sea&sort=relevance&visibility=public")));
    }

    /// <summary>Postgres splits a query as it has split the text, whatever letters and digits they have.</summary>
    [Fact]
    public async Task Every_word_of_a_text_and_every_beginning_of_a_word_finds_it()
    {
        string[] pieces = [.. "a B é ß Ω ж 7 0 1e5 हि न्दी 東 の กำ or OR - ' \" \\ :* | ( _ 😀".Split(' '), "e\u0301", "\u0301", " ", " "];
        var seed = Amount.IsFull ? RunOrder.NewRandom().Next() : 1;
        Random random = new(seed);
        List<(string Text, string Query)> searches = [];
        while (searches.Count < Amount.Of(usual: 2000, full: 50_000))
        {
            var text = string.Concat(random.GetItems(pieces, random.Next(1, 20)));
            List<string> words = [.. SearchText.WordsOf(text).Select(word => text.Substring(word.Start, word.Length))];
            if (words.Count > 0)
            {
                var last = words[random.Next(words.Count)].EnumerateRunes().ToList();
                words.Add(string.Concat(last.Take(random.Next(1, last.Count + 1))));
                searches.Add((SearchText.Normalize(text), SearchText.ParseQuery(string.Join(' ', words)).Text));
            }
        }

        Assert.Empty(
            await _store.QueryAsync(
                """
                select text || ' is not found by ' || query from unnest($1::text[], $2::text[]) search (text, query)
                where numnode(to_tsquery('simple', query)) > 0 and not to_tsvector('simple', text) @@ to_tsquery('simple', query)
                """,
                row => $"{row.GetString(0)} (seed {seed})",
                searches.Select(search => search.Text).ToArray(),
                searches.Select(search => search.Query).ToArray()
            )
        );
    }

    [Fact]
    public async Task An_old_match_is_found_behind_a_thousand_newer_ones()
    {
        var old = await VideoAsync("old.mp4", """{"title":"The old sea"}""");
        await _store.ExecuteAsync("update videos set created_at = '2020-01-01' where id = $1", old);
        await _store.ExecuteAsync(
            """
            with made as (
                insert into videos (id, owner_id, state, file_name)
                select ('ffffffff-ffff-7fff-8fff-' || lpad(to_hex(n), 12, '0'))::uuid, v.owner_id, v.state, 'new'
                from videos v, generate_series(1, 1001) n where v.id = $1 returning id, owner_id),
            ordered as (insert into video_order select id, owner_id, 'new', now() from made)
            insert into video_words select m.id, m.owner_id, w.words from made m, video_words w where w.video_id = $1
            """,
            old
        );
        Assert.Equal(["The old sea"], Titles(await ListAsync("q=sea&sort=relevance&created_before=2021-01-01T00:00:00Z")));
        Assert.InRange((await ListAsync("q=sea&sort=relevance")).GetProperty("total").GetInt32(), 1001, 3000);
    }

    [Theory]
    [InlineData("relevance")]
    [InlineData("title")]
    [InlineData("-created_at")]
    public async Task The_total_of_a_search_counts_only_videos_that_meet_all_conditions(string sort)
    {
        await _store.ExecuteAsync("update videos set created_at = '2020-01-01' where id = $1", await VideoAsync("old sea.mp4", "{}"));
        foreach (var name in (string[])["deep sea.mp4", "blue sea.mp4", "land.mp4"])
        {
            await VideoAsync(name, "{}");
        }

        Assert.Equal((3, 2), (await TotalAsync(""), await TotalAsync("&created_after=2021-01-01T00:00:00Z")));

        async Task<int> TotalAsync(string more) => (await ListAsync($"q=sea&limit=1&sort={sort}{more}")).GetProperty("total").GetInt32();
    }

    [Theory]
    [Trait("Category", "Thorough")]
    [InlineData("", "5 4 3 2 1 0")]
    [InlineData("sort=-created_at", "5 4 3 2 1 0")]
    [InlineData("sort=created_at", "0 1 2 3 4 5")]
    [InlineData("sort=title", "0 1 2 3 4 5")]
    [InlineData("sort=-updated_at", "5 4 3 2 1 0")]
    [InlineData("sort=relevance&q=same", "5 4 3 2 1 0")]
    [InlineData("sort=title&q=same", "0 1 2 3 4 5")]
    [InlineData("sort=-updated_at&q=same", "5 4 3 2 1 0")]
    [InlineData("sort=created_at&tag=same", "0 1 2 3 4 5")]
    public async Task Pages_have_every_video_once_even_if_shown_ones_change(string query, string order)
    {
        List<Guid> ids = [];
        for (var i = 0; i < 6; i++)
        {
            ids.Add(await VideoAsync($"{i} same.mp4", """{"tags":["same"]}"""));
        }

        List<string> seen = [];
        for (var after = ""; after is not null; )
        {
            var list = await ListAsync($"{query}&limit=2{after}");
            Assert.Equal(6, list.GetProperty("total").GetInt32());
            seen.AddRange(Titles(list));
            foreach (var shown in list.GetProperty("videos").EnumerateArray())
            {
                await PatchAsync(shown.GetProperty("id").GetGuid(), """{"language":"en"}""");
            }

            after = list.TryGetProperty("next", out var next) ? $"&after={next.GetString()}" : null;
        }

        Assert.Equal(order, string.Join(' ', seen.Select(title => title[..1])));
    }

    [Theory]
    [InlineData("sort=size")]
    [InlineData("sort=relevance")]
    [InlineData("visibility=secret")]
    [InlineData("created_after=yesterday")]
    [InlineData("status=removed")]
    [InlineData("after=01947210-5d20-7a8f-a1c4-6e9b30d2f584&sort=title")]
    [InlineData("after=01947210-5d20-7a8f-a1c4-6e9b30d2f584~!&sort=title")]
    [InlineData("after=01947210-5d20-7a8f-a1c4-6e9b30d2f584~AA&sort=title")]
    [InlineData("after=01947210-5d20-7a8f-a1c4-6e9b30d2f584~AA&sort=-updated_at")]
    [InlineData("after=01947210-5d20-7a8f-a1c4-6e9b30d2f584~AA")]
    public async Task A_query_that_means_nothing_is_refused(string query)
    {
        using var answer = await _client.GetAsync($"/api/v1/videos?{query}", Ct);
        await answer.ProblemAsync(400, "invalid-field");
    }

    [Fact]
    [Trait("Category", "Thorough")]
    public async Task Old_videos_are_indexed_in_the_background_and_found_among_many_newer_ones()
    {
        await _store.ExecuteAsync(
            """
            insert into videos (id, state, owner_id, file_name, description, tags)
            select ('00000000-0000-7000-8000-' || lpad(to_hex(i), 12, '0'))::uuid, 'UPLOADED', $1, i || '.mp4',
                case when i % 4000 = 7 then 'rare' else '' end || case when i <= 1500 then ' early' else '' end, array['all']
            from generate_series(1, 12000) i
            """,
            _owner
        );
        await _store.ExecuteAsync("delete from unindexed_videos"); // the host's first pass may not have ended
        await _store.ExecuteAsync("insert into unindexed_videos values ('ffffffff-ffff-ffff-ffff-ffffffffffff')");
        await _store.Get<Reindexing>().FillAsync(Ct); // returns early if the host's own pass takes over
        await Poll.UntilAsync(
            () => _store.ScalarAsync<long>("select count(*) from unindexed_videos"),
            left => left == 0,
            Timely.Within(30),
            "the index"
        );
        foreach (
            var (sort, order) in (KeyValuePair<string, string>[])
                [
                    new("-created_at", "8007 4007 7"),
                    new("created_at", "7 4007 8007"),
                    new("title", "7 4007 8007"),
                    new("relevance", "8007 4007 7"),
                ]
        )
        {
            var list = await ListAsync($"q=rare&sort={sort}");
            Assert.Equal((order, 3), (string.Join(' ', Titles(list)), list.GetProperty("total").GetInt32()));
            Assert.Equal(20, Titles(await ListAsync($"q=early&sort={sort}")).Count);

            var first = await ListAsync($"q=rare&sort={sort}&limit=1");
            var rest = await ListAsync($"q=rare&sort={sort}&limit=2&after={first.GetProperty("next").GetString()}");
            Assert.Equal(order, string.Join(' ', [.. Titles(first), .. Titles(rest)]));
            Assert.All([first, rest], page => Assert.Equal(3, page.GetProperty("total").GetInt32()));
        }

        await _store.ExecuteAsync("analyze");
        Assert.InRange((await ListAsync("")).GetProperty("total").GetInt32(), 11_000, 13_000);
        Assert.InRange((await ListAsync("tag=all")).GetProperty("total").GetInt32(), 11_000, 13_000);
        Assert.InRange((await ListAsync("q=early")).GetProperty("total").GetInt32(), 1001, 3000);
    }

    /// <summary>With the statistics of 400,000 videos, Postgres estimates 8,000 matches for the last word of any query.</summary>
    [Fact]
    [Trait("Category", "Thorough")]
    public async Task The_total_of_a_rare_word_is_exact_in_a_large_account()
    {
        await AddAsync(31, 2030, "all");
        await _store.ExecuteAsync("analyze");
        await AddAsync(1, 30, "old");
        await AddAsync(2031, 2060, "new");
        await _store.ExecuteAsync("update pg_class set reltuples = 4e5 where relname in ('videos', 'video_words')");
        List<int> totals = [];
        foreach (var query in (string[])["q=old", "q=new", "q=ne", "q=new&sort=created_at", "q=old&created_after=2020-01-01"])
        {
            totals.Add((await ListAsync(query)).GetProperty("total").GetInt32());
        }

        await _store.ExecuteAsync("analyze"); // other tests use this database
        Assert.Equal([30, 30, 30, 30, 30], totals);

        Task AddAsync(int first, int last, string word) =>
            _store.ExecuteAsync(
                """
                with made as (
                    insert into videos (id, state, owner_id, file_name)
                    select lpad(to_hex(i), 32, '0')::uuid, 'UPLOADED', $1, $4 from generate_series($2, $3) i returning id)
                insert into video_words select id, $1, to_tsvector('simple', $4) || '=2' from made
                """,
                _owner,
                first,
                last,
                word
            );
    }

    [Fact]
    public async Task Nothing_of_a_deleted_video_stays_in_the_index()
    {
        var id = await VideoAsync("a.mp4", """{"title":"secret"}""");
        using var deleted = await _client.DeleteAsync($"/api/v1/videos/{id}", Ct);
        Assert.Equal(HttpStatusCode.NoContent, deleted.StatusCode);
        Assert.Equal(
            0,
            await _store.ScalarAsync<long>(
                "select (select count(*) from video_words where video_id = $1) + (select count(*) from video_order where video_id = $1)",
                id
            )
        );
    }

    private async Task<Guid> VideoAsync(string fileName, string patch)
    {
        var id = await _store.UploadedAsync(_owner, name: fileName);
        await PatchAsync(id, patch);
        return id;
    }

    private async Task PatchAsync(Guid id, string patch)
    {
        using StringContent body = new(patch, new System.Net.Http.Headers.MediaTypeHeaderValue("application/json"));
        using var answer = await _client.PatchAsync($"/api/v1/videos/{id}", body, Ct);
        Assert.True(answer.IsSuccessStatusCode, await answer.Content.ReadAsStringAsync(Ct));
    }

    private async Task<JsonElement> ListAsync(string query, HttpClient? client = null)
    {
        using var answer = await (client ?? _client).GetAsync($"/api/v1/videos?{query}", Ct);
        Assert.True(answer.IsSuccessStatusCode, await answer.Content.ReadAsStringAsync(Ct));
        return await answer.JsonAsync();
    }

    private static List<string> Titles(JsonElement list) =>
        [.. list.GetProperty("videos").EnumerateArray().Select(video => video.GetProperty("title").GetString()!)];
}
