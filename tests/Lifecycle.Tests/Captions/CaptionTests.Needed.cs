using Lifecycle.Contracts.Captions;
using Lifecycle.Store.Captions;
using Lifecycle.Store.Tasks;
using Lifecycle.Tests.Access;

namespace Lifecycle.Tests.Captions;

public sealed partial class CaptionTests
{
    [Fact]
    public async Task A_ready_video_with_audio_needs_captions_until_its_file_has_a_reviewed_track()
    {
        Assert.Empty(await NeededAsync());
        await PublishAsync(6);
        await SendAsync(Described, Srt("blackboard"));
        await SendAsync("fr?screen=true", Srt(Position, Position));
        Assert.Equal(["none"], await NeededAsync());
        await SendAsync("en-x-forced", Srt("Exit"));
        Assert.Equal(["forced"], await NeededAsync());
        await SendAsync("en?automatic=true", Srt("hello"));
        Assert.Equal(["automatic"], await NeededAsync());
        await _owner.ExpectAsync($"POST {Captions}/en/approve", null, "204");
        Assert.Empty(await NeededAsync());

        await _store.ExecuteAsync("update captions set source_key = 'a replaced file'");
        Assert.Equal(["none"], await NeededAsync());
        await _store.ExecuteAsync("update video_versions set catalogue = jsonb_set(catalogue, '{audio}', '[]')");
        Assert.Empty(await NeededAsync());
    }

    [Fact]
    public async Task Embedded_captions_need_a_review_only_in_a_recording()
    {
        await PublishAsync(6, ""","subtitles":{}""");
        var extraction = await _store.ClaimAsync();
        StoredCaptions track = new(new("en", "English"), CaptionOrigin.Embedded, [new(0, 1000, "hello")]);
        await _store.Get<TaskOutcomes>().OfferCaptionsAsync(extraction, track, Ct);
        Assert.Empty(await NeededAsync());

        await _store.ExecuteAsync(
            """
            insert into streams (id, title, start_time, ingest_endpoints, request_sha256, status, workflow_state, video_id)
            values ('lecture', 'Lecture', now(), '[]', '', 'COMPLETE', 'WorkflowSucceeded', $1)
            """,
            _video
        );
        await _store.Get<TaskOutcomes>().OfferCaptionsAsync(extraction, track, Ct);
        await _store.ExecuteAsync("delete from streams");
        Assert.Equal(["live"], await NeededAsync());
        Assert.Equal("True", (await _owner.ExpectAsync($"GET {Captions}", null, "200")).GetProperty("captions")[0].Field("needs_review"));
        await _owner.ExpectAsync($"POST {Captions}/en/approve", null, "204");
        Assert.Empty(await NeededAsync());
    }

    [Fact]
    public async Task Owners_and_admins_get_the_most_watched_of_the_last_30_days_first()
    {
        await PublishAsync(6);
        List<Guid> ids = [_video];
        var (otherId, _) = await apis.Host.RegisterAsync(Ct);
        foreach (var owner in (Guid[])[_ownerId, _ownerId, otherId])
        {
            ids.Add(await _store.UploadedAsync(owner));
            await PublishAsync(6);
        }

        await _store.ExecuteAsync(
            """
            insert into viewing_days (video_id, day, version, counts) values ($1, current_date, 1, '{3}'), ($1, current_date - 9, 1, '{4}'),
                ($2, current_date - 40, 1, '{99}'), ($3, current_date, 1, '{5}')
            """,
            ids[0],
            ids[1],
            ids[3]
        );

        using var admin = await apis.Host.AsAdminAsync();
        Assert.Equal(["7", "0", "0"], await NeededAsync("views"));
        Assert.Equal([ids[0], ids[2], ids[1]], (await NeededAsync("id", query: $"&owner={otherId}")).Select(Guid.Parse));
        Assert.Equal([ids[0], ids[3], ids[2], ids[1]], (await NeededAsync("id", admin)).Select(Guid.Parse));
        Assert.Contains($"{otherId}", Assert.Single(await NeededAsync("owner", admin, $"&owner={otherId}")));
        await _owner.ExpectAsync($"GET captions/needed?after={_video}~-1", null, "400 invalid-field");
        await _owner.ExpectAsync("GET captions/needed?limit=101", null, "400 invalid-field");
    }

    /// <summary>Reads a field of all rows, in pages of one.</summary>
    private async Task<List<string>> NeededAsync(string field = "reason", HttpClient? caller = null, string query = "")
    {
        List<string> values = [];
        var after = "";
        while (after is not null)
        {
            var page = await (caller ?? _owner).ExpectAsync($"GET captions/needed?limit=1{query}{after}", null, "200");
            values.AddRange(page.GetProperty("videos").EnumerateArray().Select(video => video.Field(field)));
            after = page.TryGetProperty("next", out var next) ? $"&after={next}" : null;
        }

        return values;
    }
}
