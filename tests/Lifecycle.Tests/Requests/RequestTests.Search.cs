using System.Buffers.Text;
using Lifecycle.Contracts.Texts;
using Lifecycle.Tests.Webhooks;
using VideoPlatform.Management.Videos;

namespace Lifecycle.Tests.Requests;

/// <summary>Searches and the order of titles.</summary>
public sealed partial class RequestTests
{
    [Theory]
    [InlineData("Cafe\u0301.mov", "Café|cafe|CAFÉS", "cafes-x")]
    [InlineData("Résumé.mp4", "resume|Re\u0301sume\u0301|résu|\"resume\"", "-resume")]
    [InlineData("Café en été.mp4", "\"café en été\"|café -\"café été\"", "\"café été\"")]
    [InlineData("ガイド.mp4", "ガイド", "ガド")]
    [InlineData("Lecture one.mp4", "lectures|lectures one", "\"lectures\"")]
    [InlineData("Stories, classes and a box.mp4", "story class boxes", "store class")]
    [InlineData("Straße Łódź İzmir.mp4", "strasse lodz izmir", "strase")]
    [InlineData("\u1112\u1161\u11AB \u304B\u3099\u304F.mp4", "한|がく", "할")]
    [InlineData("IMG_1234.MOV", "IMG_1234.MOV|\"img_1234.mov\"|img_1234", "IMG_123.MOV")]
    [InlineData("ห้องเรียนเด็กๆที่บ้าน.mp4", "ห้อง|บ้าน|เด็กๆที่|\"เรียน\"", "บาน")]
    [InlineData("ໂຮງຮຽນບ້ານ សាលារៀនខ្មែរ မြန်မာကျောင်း.mp4", "ບ້ານ|ខ្មែរ|សាលា|ကျောင်း|မြန်မာ", "ບານ")]
    [InlineData("\u0643ت\u0640اب عل\u064A \u0663.mp4", "\u06A9تاب عل\u06CC|3|\u06F3", "4")]
    [InlineData("แม่น\u0E49\u0E33.mp4", "น\u0E4D\u0E49\u0E32|แม่น\u0E49\u0E4D\u0E32", "น\u0E49\u0E32")]
    [InlineData("ท\u0E4D\u0E32น\u0E4D\u0E49\u0E32.mp4", "ท\u0E33|น\u0E49\u0E33|น\u0E4D\u0E49\u0E32", "น\u0E49\u0E32")]
    [InlineData("ນ\u0ECD\u0EC9\u0EB2.mp4", "ນ\u0EC9\u0EB3", "ນ\u0EC9\u0EB2")]
    [InlineData("ｶﾞｲﾄﾞﾌﾞｯｸ.mp4", "ガイド|ブック", "ガド")]
    [InlineData("می\u200Cخواهم کتاب\u200Cها.mp4", "میخواهم|کتابها|کتاب", "نمیخواهم")]
    [InlineData("학생은 AI를 학교에서.mp4", "학생 학교|ai 학생", "\"학생\"")]
    public async Task A_search_finds_a_name_however_it_is_typed(string name, string finding, string missing)
    {
        await _store.UploadedAsync(_owner.Id, name: name);
        foreach (var typed in finding.Split('|'))
        {
            var found = await _owner.GetAsync($"/api/v1/videos?q={Uri.EscapeDataString(typed)}", Ct);
            Assert.Contains('\u0002', Pick(Assert.Single(found.GetProperty("videos").EnumerateArray()), "highlight"));
        }

        Assert.Empty(await TitlesAsync($"q={Uri.EscapeDataString(missing)}"));
    }

    [Fact]
    public async Task A_repeated_q_searches_for_all_of_its_words()
    {
        await _store.UploadedAsync(_owner.Id, name: "Red fox.mp4");
        await _store.UploadedAsync(_owner.Id, name: "Red kite.mp4");
        await _store.UploadedAsync(_owner.Id, name: "Grey fox.mp4");
        Assert.Equal(["Red fox"], await TitlesAsync("q=red&q=fox"));
        Assert.Equal(["Red kite"], await TitlesAsync("q=&q=kite"));
    }

    [Fact]
    public async Task Every_letter_folds_like_its_decomposition_in_postgres()
    {
        var letters = await _store.QueryAsync(
            "select chr(n), normalize(chr(n), nfd) from generate_series(192, 55203) n where chr(n) is not nfd normalized",
            row => (Whole: row.GetString(0), Parts: row.GetString(1))
        );
        Assert.True(letters.Count > 12_000);
        Assert.DoesNotContain(letters, each => char.IsLetter(each.Whole[0]) && Letters.Fold(each.Whole) != Letters.Fold(each.Parts));
    }

    [Fact]
    public async Task A_signed_in_search_adds_what_is_public_of_other_accounts_and_nothing_else()
    {
        var (id, token) = await _host.RegisterAsync(Ct);
        using var client = _host.Client(token);
        TestAccount visitor = new(id, client);
        foreach (
            var (owner, number, visibility) in ((TestAccount, int, string)[])
                [
                    (_owner, 1, "public"),
                    (visitor, 2, "private"),
                    (_owner, 3, "private"),
                    (_owner, 4, "unlisted"),
                    (visitor, 5, "public"),
                    (_owner, 10, "public"),
                ]
        )
        {
            var video = await _store.UploadedAsync(owner.Id, name: "DSC_77.mov");
            await _store.ExecuteAsync("update videos set state = 'READY' where id = $1", video);
            await owner.SendAsync(
                HttpMethod.Patch,
                $"/api/v1/videos/{video}",
                new
                {
                    title = $"Otter {number}",
                    visibility,
                    metadata = new { secret = 1 },
                },
                200,
                Ct
            );
        }

        string[] all = ["Otter 1", "Otter 2", "Otter 5", "Otter 10"];
        Assert.Equal(all, await TitlesAsync("q=otters&sort=title", visitor));
        Assert.Equal(all, await TitlesAsync("q=otters&sort=created_at", visitor));
        Assert.Equal(Enumerable.Reverse(all), await TitlesAsync("q=otters&sort=relevance", visitor));
        foreach (var own in (string[])["", "q=otter&scope=own", "q=otter&status=ready", "q=DSC_77.mov"])
        {
            Assert.Equal(["Otter 5", "Otter 2"], await TitlesAsync(own, visitor));
        }

        Assert.DoesNotContain("Otter 5", await TitlesAsync("q=otter")); // with an API key
        Assert.Contains("Otter 5", await TitlesAsync("q=otter&scope=own_and_public"));
        Assert.Equal(["Otter 3"], await TitlesAsync("q=otter&scope=own_and_public&visibility=private"));
        Assert.Equal("[]", Pick(await visitor.GetAsync("/api/v1/public/videos?q=dsc", Ct), "videos"));
        var page = await visitor.GetAsync("/api/v1/videos?q=otter&limit=1", Ct);
        var other = page.GetProperty("videos")[0];
        var shown = await visitor.GetAsync($"/api/v1/public/videos/{Pick(other, "id")}", Ct);
        Assert.Equal(("4", "False {} [] []"), (Pick(page, "total"), Pick(other, "owned metadata warnings downloads")));
        Assert.Equal(
            ["updated_at", "metadata", "visibility", "allow_download", "warnings", "downloads", "highlight", "owned"],
            other.EnumerateObject().Select(field => field.Name).Where(name => !shown.TryGetProperty(name, out _))
        );
    }

    [Fact]
    public async Task Titles_sort_naturally_also_after_a_page_token_of_the_previous_release()
    {
        string[] titles = ["1", "2", "10", "Eagle", "école", "Part 2", "part 03", "Part 10", "Zoo"];
        Dictionary<string, Guid> ids = [];
        foreach (var title in titles.OrderDescending(StringComparer.Ordinal))
        {
            ids[title] = await _store.UploadedAsync(_owner.Id, name: $"{title}.mp4");
        }

        Assert.Equal(titles, await TitlesAsync("sort=title"));
        Assert.Equal(titles[6..], await TitlesAsync("sort=title", after: $"{ids["Part 2"]}~{Base64Url.EncodeToString("part 2"u8)}"));
    }

    [Fact]
    public async Task Videos_with_the_index_of_format_2_are_found_before_and_after_they_are_indexed_again()
    {
        const string OldIndexing = """
            with ordered as (update video_order set title = $2 where video_id = $1)
            insert into video_words values ($1, null, to_tsvector('simple', $2)) on conflict (video_id) do update set words = excluded.words
            """;
        var two = await _store.UploadedAsync(_owner.Id, name: "Résumé 2.mp4");
        var ten = await _store.UploadedAsync(_owner.Id, name: "Résumé 10.mp4");
        await Poll.UntilAsync(
            () => _store.ScalarAsync<long>("select count(*) from unindexed_videos"),
            left => left == 0,
            Timely.Within(30),
            "the first pass"
        );
        await _store.ExecuteAsync(OldIndexing, two, "résumé 2");
        await _store.ExecuteAsync(OldIndexing, ten, "résumé 10");
        Assert.Equal(["Résumé 10", "Résumé 2"], await TitlesAsync("q=résumé&sort=title"));
        Assert.Empty(await TitlesAsync("q=resume"));

        await _store.ExecuteAsync("insert into unindexed_videos values ('ffffffff-ffff-ffff-ffff-ffffffffffff')"); // as migration 032 does
        await Poll.UntilAsync(
            async () =>
            {
                await _host.Get<Reindexing>().FillAsync(Ct);
                return await TitlesAsync("q=resumes&sort=title");
            },
            titles => titles is ["Résumé 2", "Résumé 10"],
            Timely.Within(30),
            "the new index"
        );
        Assert.Equal(["Résumé 2", "Résumé 10"], await TitlesAsync("q=résumé&sort=title"));
    }

    /// <summary>Reads a list one video at a time, so that every position is used as a page token.</summary>
    private async Task<List<string>> TitlesAsync(string query, TestAccount? account = null, string? after = null)
    {
        List<string> titles = [];
        do
        {
            var page = await (account ?? _owner).GetAsync($"/api/v1/videos?{query}&limit=1{(after is null ? "" : $"&after={after}")}", Ct);
            titles.AddRange(page.GetProperty("videos").EnumerateArray().Select(video => Pick(video, "title")));
            after = page.TryGetProperty("next", out var next) ? next.GetString() : null;
        } while (after is not null && titles.Count < 20);

        return titles;
    }
}
